// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* softhsm2-util, with the options and exit codes of SoftHSM2's. The drop-in's library is linked into it. */
#include <dlfcn.h>
#include <getopt.h>
#include <stdio.h>
#include <string.h>

#include "dropin.h"
#include "import.h"
#include "tokens.h"

/* The version whose options and output these are. Scripts compare it. */
#define VERSION "2.6.1"
#define KEEP_SECONDS 5

static const char usage[] = "Usage: softhsm2-util ACTION [OPTIONS]\n"
    "FerroHSM's drop-in for SoftHSM2. Use it only for tests: a token's PIN can be enough to extract its keys.\n"
    "\n"
    "Actions:\n"
    "  --show-slots         lists the slots and their tokens\n"
    "  --init-token         creates a token, or erases one; needs --label\n"
    "  --import FILE        imports a key pair from PEM; needs --label and --id\n"
    "  --delete-token       deletes the token of --token or --serial, without a PIN\n"
    "  --keep-running       runs until it is ended, and meanwhile lends a daemon to this user's hardened programs\n"
    "  -h, --help           shows this text\n"
    "  -v, --version        shows the version of SoftHSM2 that this follows\n"
    "\n"
    "Options:\n"
    "  --slot NUMBER        use the token in this slot\n"
    "  --token LABEL        use the token with this label\n"
    "  --serial NUMBER      use the token with this serial number\n"
    "  --free               use the free slot\n"
    "  --label TEXT         the label of the new token or object\n"
    "  --id HEX             the id of the new object\n"
    "  --pin PIN            the user PIN (default: prompt)\n"
    "  --so-pin PIN         the security officer's PIN (default: prompt)\n"
    "  --file-pin PASSWORD  the password of an encrypted file\n"
    "  --import-type TYPE   what the file has: keypair (default), aes or cert\n"
    "  --aes                same as --import-type aes: the file is the key's value\n"
    "  --no-public-key      import only the private key\n"
    "  --force              import a key pair although its id is in use\n"
    "  --module FILE        use another PKCS#11 library, except for --delete-token\n";

enum action { SHOW = 'S', INITIALISE = 'N', IMPORT = 'I', DELETE = 'D', KEEP = 'K', HELP = 'h', SHOW_VERSION = 'v', WRONG = '?', NO_ACTION = 0 };

/* getopt_long takes an abbreviation for ambiguous only if the options differ in their codes. */
static const struct option known[] = {
    {"show-slots", no_argument, NULL, SHOW},
    {"init-token", no_argument, NULL, INITIALISE},
    {"import", required_argument, NULL, IMPORT},
    {"delete-token", no_argument, NULL, DELETE},
    {"keep-running", no_argument, NULL, KEEP},
    {"help", no_argument, NULL, HELP},
    {"version", no_argument, NULL, SHOW_VERSION},
    {"aes", no_argument, NULL, 'a'},
    {"file-pin", required_argument, NULL, 'w'},
    {"force", no_argument, NULL, 'f'},
    {"free", no_argument, NULL, 'e'},
    {"id", required_argument, NULL, 'i'},
    {"label", required_argument, NULL, 'l'},
    {"module", required_argument, NULL, 'm'},
    {"no-public-key", no_argument, NULL, 'n'},
    {"pin", required_argument, NULL, 'p'},
    {"serial", required_argument, NULL, 'r'},
    {"slot", required_argument, NULL, 's'},
    {"so-pin", required_argument, NULL, 'o'},
    {"token", required_argument, NULL, 't'},
    /* With the same code, --imp still means --import, as in the versions that lack this one. */
    {"import-type", required_argument, NULL, IMPORT},
    {NULL, 0, NULL, 0}};

/* Where an option's value goes, or NULL for one without. */
static const char **place_of(struct options *options, int code)
{
    static const char codes[] = "Iwfeilmnprsot";
    const char **places[] = {&options->import, &options->file_pin, &options->force, &options->free, &options->id, &options->label,
        &options->module, &options->no_public_key, &options->pin, &options->serial, &options->slot, &options->so_pin, &options->token};
    const char *found = strchr(codes, code);
    return found == NULL ? NULL : places[found - codes];
}

/* NO_ACTION unless there is exactly one. */
static enum action parse(int count, char **arguments, struct options *options)
{
    enum action action = NO_ACTION;
    int actions = 0;
    for (int code, row = 0; (code = getopt_long(count, arguments, "hv", known, &row)) != -1;) {
        const char **place = place_of(options, code);
        if (code == HELP || code == SHOW_VERSION || code == WRONG) {
            return (enum action) code;
        }
        if (code == 'a' || strcmp(known[row].name, "import-type") == 0) {
            options->import_type = code == 'a' ? "aes" : optarg;
            continue;
        }
        if (place != NULL) {
            *place = optarg == NULL ? "" : optarg;
        }
        if (place == NULL || code == IMPORT) {
            action = (enum action) code;
            actions++;
        }
    }
    return actions == 1 ? action : NO_ACTION;
}

static bool load(const char *module, CK_FUNCTION_LIST_PTR *p11)
{
    CK_C_GetFunctionList get = C_GetFunctionList;
    if (module != NULL) {
        void *library = dlopen(module, RTLD_NOW | RTLD_LOCAL);
        void *symbol = library == NULL ? NULL : dlsym(library, "C_GetFunctionList");
        if (symbol == NULL) {
            return fail("Could not load the module: %s.", dlerror());
        }
        memcpy(&get, &symbol, sizeof get);
    }
    return succeeded(get(p11), "load the module");
}

static bool start(CK_FUNCTION_LIST_PTR p11, bool is_drop_in)
{
    CK_RV rv = p11->C_Initialize(NULL);
    if (rv != CKR_OK && is_drop_in) {
        /* Once more, for the reason. */
        setenv("FERROHSM_DEBUG", "1", 1);
        return p11->C_Initialize(NULL) == CKR_OK || fail("Could not open the token folder.");
    }
    return succeeded(rv, "initialize the module");
}

/* Each call starts the daemon again if it has ended. */
static bool keep_running(CK_FUNCTION_LIST_PTR p11)
{
    puts("The daemon is ready.");
    fflush(stdout);
    for (CK_SESSION_INFO info; p11->C_GetSessionInfo(1, &info) != CKR_DEVICE_REMOVED;) {
        sleep(KEEP_SECONDS);
    }
    return fail("The daemon has ended, and cannot be started again.");
}

static bool act(enum action action, CK_FUNCTION_LIST_PTR p11, const struct options *options)
{
    CK_SLOT_ID slot;
    if (action == SHOW) {
        return tokens_show(p11);
    }
    if (action == KEEP) {
        return keep_running(p11);
    }
    if (action == DELETE) {
        return tokens_delete(p11, options);
    }
    /* Scripts that read both streams expect SoftHSM2's lines alone. */
    if (action == INITIALISE && options->module == NULL && isatty(STDERR_FILENO)) {
        fputs("This is FerroHSM's drop-in for SoftHSM2. Use it only for tests: a token's PIN can be enough to extract its keys.\n", stderr);
    }
    return tokens_choose(p11, options, &slot) && (action == IMPORT ? import_file(p11, slot, options) : tokens_initialise(p11, slot, options));
}

int main(int count, char **arguments)
{
    struct options options = {0};
    CK_FUNCTION_LIST_PTR p11 = NULL;
    enum action action = parse(count, arguments, &options);
    if (action == SHOW_VERSION) {
        return puts(VERSION) < 0;
    }
    if (action == HELP || action == WRONG || action == NO_ACTION) {
        fputs(usage, stdout);
        /* SoftHSM2's tool exits with 0 after an unknown option too. */
        return action == NO_ACTION;
    }
    dropin_set_program("/proc/self/exe");
    const char *module = action == DELETE || action == KEEP ? NULL : options.module;
    if (action == KEEP) {
        dropin_offer_daemon();
    }
    if (!load(module, &p11) || !start(p11, module == NULL)) {
        return 1;
    }
    bool done = act(action, p11, &options);
    p11->C_Finalize(NULL);
    return !done;
}
