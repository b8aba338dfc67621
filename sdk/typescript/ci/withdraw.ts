// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// Runs after the step that signs, which may have been killed before it could withdraw its requests.
import { withdrawAll } from "./approval.ts";
import { runner, step } from "./runner.ts";

const requests = runner.remembered();
if (requests) await step((hsm) => withdrawAll(hsm, new Set(requests.split(" "))));
runner.cleanUp();
