// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* What follows from the settings, whether settings.c or the drop-in for SoftHSM2 has read them. */
#include <string.h>

#include "debug.h"
#include "settings.h"

const char *settings_store_file(const struct settings *settings)
{
    const size_t scheme = strlen(STORE_IN_FILE);
    return strncmp(settings->store, STORE_IN_FILE, scheme) == 0 ? settings->store + scheme : NULL;
}

void settings_report_unused(const struct settings *settings)
{
    if (settings->unused[0] != '\0' && settings->remote[0] != '\0') {
        debug("%s: no effect here, because this program uses the nodes of %s, which have their own configuration", settings->unused, settings->remote);
    } else if (settings->unused[0] != '\0') {
        debug("%s: read by the machine's daemon from its own configuration, and not by this program", settings->unused);
    }
    if (settings->odd) {
        debug("the configuration file has a malformed line, or an unknown or repeated setting, which has no effect: run `ferrohsm doctor`");
    }
}
