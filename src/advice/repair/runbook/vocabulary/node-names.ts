/** The variables that a runbook gives to kubectl. The destination of a login may be an address, and so is no name of a Node. */
import { callsOf } from '../access/calls.js';
import { type Binding, type ScriptText, variablesIn, type WrittenCommand } from '../access/script-text.js';

type Scope = Binding['within'];

/** A value that reaches a variable. The source is a variable too, or else the text of the value. */
interface Flow {
  readonly source: string;
  readonly target: string;
}

const ONE_VARIABLE = /^"?\$(?:(\w+)|\{(\w+)(?::?[?-][^}]*)?\})"?$/;
const LISTS_NODE_NAMES = /\bget +(?:nodes?|no)\b(?!.*(?:address|wide|IP))/;

/** Parameters, and the variables that a function sets, belong to that function. */
function qualified(name: string, scope: Scope, { bindings }: ScriptText): string {
  const isOwn = /^\d/.test(name) || bindings.some((one) => one.name === name && one.within?.name === scope?.name);
  return scope && isOwn ? `${scope.name} ${name}` : name;
}

function sourceOf(text: string, scope: Scope, script: ScriptText): string {
  const [, plain, braced = plain] = ONE_VARIABLE.exec(text) ?? [];
  return braced === undefined ? `= ${text}` : qualified(braced, scope, script);
}

function flowsIn(script: ScriptText): Flow[] {
  const functions = new Set(script.commands.map(({ within }) => within?.name));
  const assigned = script.bindings
    .filter(({ name, text }) => text !== name)
    .map(({ name, text, within }) => ({
      source: sourceOf(text.replace(/^\w+=/, ''), within, script),
      target: qualified(name, within, script),
    }));
  const passed = script.commands
    .filter(({ words }) => functions.has(words[0]?.value ?? ''))
    .flatMap(({ words: [callee, ...args], within }) =>
      args.map(({ text }, index) => ({ source: sourceOf(text, within, script), target: `${callee!.value} ${index + 1}` })),
    );
  return [...assigned, ...passed];
}

const kubectlCalls = (script: ScriptText): ReturnType<typeof callsOf> => callsOf(/^(?:kubectl|oc)$/, script, (args) => args.length > 0);

/** What reaches kubectl, and each variable that gets only such values. */
function knownToKubectl(script: ScriptText): Set<string> {
  const flows = flowsIn(script);
  const given = kubectlCalls(script).flatMap(({ args, command }) =>
    args.flatMap(({ text }) => variablesIn(text)).map((name) => qualified(name, command.within, script)),
  );
  const listed = flows.map(({ source }) => source).filter((source) => LISTS_NODE_NAMES.test(source));
  const known = new Set([...given, ...listed]);
  // The iteration of a Set also visits the values that are added meanwhile.
  for (const name of known) for (const { source, target } of flows) if (target === name) known.add(source);
  const byTarget = Map.groupBy(flows, ({ target }) => target);
  for (const name of known)
    for (const { source, target } of flows)
      if (source === name && byTarget.get(target)!.every((flow) => known.has(flow.source))) known.add(target);
  return known;
}

/** The variables of the runbook that the added commands give to kubectl, although its own commands do not. */
export function newNodeVariables(edited: ScriptText, isAdded: (command: WrittenCommand) => boolean, written: ScriptText): string[] {
  const known = knownToKubectl(written);
  const isBoundIn = ({ bindings }: ScriptText, name: string): boolean => bindings.some((one) => one.name === name);
  const isOfEdit = (name: string): boolean => isBoundIn(edited, name) && !isBoundIn(written, name);
  return kubectlCalls(edited)
    .filter(({ command }) => isAdded(command))
    .flatMap(({ args, command }) =>
      args
        .flatMap(({ text }) => variablesIn(text))
        .filter((name) => !isOfEdit(name) && !known.has(qualified(name, command.within, written))),
    );
}
