import '../../plugins/registry/traits.js';
import { createConnection } from 'vscode-languageserver/node';
import type { Values } from '../command.js';
import { runbookOptions } from '../flags/runbook-options.js';
import { serve } from '../lsp/server.js';

/** Serves until the client exits or closes the input. The library then ends the process. */
export function run(_paths: readonly string[], values: Values): Promise<number> {
  const { config, encoding, inventory } = values;
  serve(createConnection(process.stdin, process.stdout), { config, encoding, inventory, ...runbookOptions(values) });
  return new Promise(() => undefined);
}
