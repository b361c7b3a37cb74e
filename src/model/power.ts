/** The words for what a command does to a machine. Comments, the rows of `commands` and the table of programs share them. */
import type { ActionDocument } from './step-document.js';
import { lookUp } from './values.js';

export interface PowerChange {
  /** A step without nodes. Where its mode is absent, both are explored. */
  readonly document: ActionDocument;
  /** A machine of a node pool is replaced instead. */
  readonly pooled?: true;
  /** It erases the machine. Outside a node pool, nothing shows whether the node joins again. */
  readonly erases?: true;
}

const DELETE: ActionDocument = { action: 'remove', mode: 'abrupt' };
const REPLACE: ActionDocument = { action: 'replace', mode: 'abrupt', async: true };

/** Nothing drains the node, or removes its etcd member. With `async`, the command returns before the machine is back, and often before it has stopped. */
const VERBS = {
  reboots: { document: { action: 'reboot', async: true } },
  'reboots and waits': { document: { action: 'reboot', async: false } },
  resets: { document: { action: 'reboot', mode: 'abrupt', async: true } },
  'shuts down': { document: { action: 'shutdown', async: true } },
  'shuts down and waits': { document: { action: 'shutdown', async: false } },
  'powers off': { document: { action: 'shutdown', mode: 'abrupt', async: false } },
  starts: { document: { action: 'start', async: true } },
  deletes: { document: DELETE },
  terminates: { document: DELETE, pooled: true },
  replaces: { document: REPLACE },
  reimages: { document: REPLACE, pooled: true, erases: true },
} as const satisfies Record<string, PowerChange>;

export type PowerVerb = keyof typeof VERBS;

export const powerChange = (verb: PowerVerb): PowerChange => VERBS[verb];

/** Splits words such as `shuts down worker-1 and waits` into their verb and its object. Undefined for any other text. */
export function parsePower(text: string): { readonly verb: PowerVerb; readonly machines: string } | undefined {
  const [, first, machines = '', waits = ''] = /^(shuts down|powers off|\w+) +(.+?)( and waits)?\.?$/.exec(text) ?? [];
  const verb = `${first}${waits}`;
  return lookUp<PowerChange>(VERBS, verb) && { verb: verb as PowerVerb, machines };
}

/** A management controller is usually named after its host: `worker-1-ipmi`, `idrac-worker-1.example.com`. */
const CONTROLLER_AFFIX = /^(?:bmc|ipmi|idrac|ilo)[-.]|-(?:bmc|ipmi|idrac|ilo)(?=\.|$)/;

/** The machine of a management controller, which is given by its host name or a URL. */
export function machineOfController(address: string): string {
  const [authority = ''] = address.replace(/^\w+:\/\//, '').split('/');
  return authority.replaceAll(/^.*@|:\d+$/g, '').replace(CONTROLLER_AFFIX, '');
}
