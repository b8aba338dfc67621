// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "environment.h"

#include "os.h"

const char *const environment_network_variables[] = {
    "https_proxy", "HTTPS_PROXY", "http_proxy", "HTTP_PROXY", "no_proxy", "NO_PROXY",
    "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI", "AWS_CONTAINER_CREDENTIALS_FULL_URI",
    "AWS_CONTAINER_AUTHORIZATION_TOKEN", "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE",
    "AWS_ROLE_ARN", "AWS_WEB_IDENTITY_TOKEN_FILE",
    "IDENTITY_ENDPOINT", "IDENTITY_HEADER",
    "AZURE_CLIENT_ID", "AZURE_TENANT_ID", "AZURE_FEDERATED_TOKEN_FILE", "AZURE_AUTHORITY_HOST",
    NULL};

bool environment_is_foreign(void)
{
    return os_is_set_id();
}

const char *environment_value(const char *name)
{
    const char *value = environment_is_foreign() ? NULL : os_variable(name);
    return value != NULL && *value != '\0' ? value : NULL;
}
