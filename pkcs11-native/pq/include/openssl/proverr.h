// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* There is no queue of errors: return values say enough. */
#undef ERR_raise
#define ERR_raise(...) ((void) 0)
#define ERR_raise_data(...) ((void) 0)
