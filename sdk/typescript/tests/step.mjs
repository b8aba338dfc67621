// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
// Runs the action's steps as the runners of GitHub and GitLab do.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { Client } from "@ferrohsm/sdk";
import { scratchFolder } from "./service.mjs";

/** The client whose JWT the steps get. */
export const workload = Client.fromEnv({ credentialFile: process.env.FERROHSM_TEST_JWT_FILE });
export const jwt = () => readFileSync(process.env.FERROHSM_TEST_JWT_FILE, "utf8");

export function folderWith(t, files) {
  const folder = scratchFolder(t);
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return folder;
}

/** The lines of each value in one of the files that GitHub gives a step. */
function valuesIn(file) {
  const values = readFileSync(file, "utf8").matchAll(/^(\w+)<<(\S+)\n(.*?)\n\2$/gms);
  return Object.fromEntries([...values].map(([, name, , value]) => [name, value.split("\n")]));
}

/** `whileWaiting` gets the end of each link. With FERROHSM_JWT among the `variables`, the step is one of GitLab. */
export async function act(t, folder, inputs, whileWaiting = () => assert.fail("it asked for approval"), variables = {}, program = "sign") {
  const audiences = new Set(), issuer = createServer((request, response) => {
    audiences.add(new URL(request.url, "http://127.0.0.1").searchParams.get("audience"));
    response.end(JSON.stringify({ value: jwt() }));
  });
  await once(issuer.listen(0, "127.0.0.1"), "listening");
  t.after(() => issuer.close());
  const runner = folderWith(t, { output: "", state: "" }), env = {
    ACTIONS_ID_TOKEN_REQUEST_URL: `http://127.0.0.1:${issuer.address().port}/`, ACTIONS_ID_TOKEN_REQUEST_TOKEN: "job",
    GITHUB_OUTPUT: join(runner, "output"), GITHUB_STATE: join(runner, "state"), HOME: runner, ...variables,
  };
  for (const [name, value] of Object.entries({ "url": process.env.FERROHSM_URL, "ca-file": process.env.FERROHSM_CA_FILE, ...inputs })) {
    env[`INPUT_${(env.FERROHSM_JWT ? name.replaceAll("-", "_") : name).toUpperCase()}`] = value;
  }
  const main = fileURLToPath(new URL(`../ci/${program}.ts`, import.meta.url));
  const child = spawn(process.execPath, [main], { cwd: folder, env, stdio: ["ignore", "pipe", "inherit"], detached: true });
  t.after(() => child.exitCode ?? child.signalCode ?? process.kill(-child.pid, "SIGKILL"));
  const exit = once(child, "exit"), lines = [];
  for await (const line of createInterface(child.stdout)) {
    lines.push(line);
    if (line.includes("Waiting for approval")) await whileWaiting(line.split("/").at(-1), child);
  }
  return {
    code: (await exit)[0], log: lines.join("\n"), files: readdirSync(folder).sort(),
    outputs: valuesIn(env.GITHUB_OUTPUT), state: valuesIn(env.GITHUB_STATE), audiences: [...audiences],
  };
}
