/** Makes new lines reach the cluster and the hosts as the runbook's own lines do. */
import { actionsOf, type Plan } from '../../../../model/plan.js';
import { type Command, NODE } from '../../../../kubernetes/platforms/command.js';
import { nodeApiClients } from '../../../../kubernetes/platforms/names.js';
import { baseName } from '../../../../source/paths.js';
import type { Source } from '../../../../source/source.js';
import { lineEnd, lineStart } from '../../edit.js';
import type { InsertedCommand, InsertedTask, InsertionPlace } from '../insertions.js';
import { isUnclear, type Unclear } from './calls.js';
import { clientAt, placesOf, withClient } from './clients.js';
import { loginAt } from './logins.js';
import { accessInPlaybook, type TaskAccess } from './playbook-access.js';
import { type Fragment, scriptText } from './script-text.js';

/** The files with steps, and those that one of them names, such as a library of functions. */
export function filesOf(plan: Plan, sources: ReadonlyMap<string, Source>, format: string): Source[] {
  const own = [...new Set([plan, ...actionsOf(plan.steps)].map(({ at }) => sources.get(at.file)!))];
  const includes = own.flatMap(({ text }) => text.match(/^\s*(?:source|\.) .*/gm) ?? []);
  const isIncluded = ({ file }: Source): boolean => format === 'shell' && includes.some((line) => line.includes(baseName(file)));
  return [...new Set([...own, ...[...sources.values()].filter(isIncluded)])];
}

const CODE = /(?<opening>^[ \t>]*(?<fence>```|~~~).*\n)(?<block>[^]*?)^[ \t>]*\k<fence>|`(?<inline>[^`\n]+)`/gm;

/** The code of a document: its blocks, its inline code, and any other line of a step. */
function codeIn(source: Source, plan: Plan): Fragment[] {
  const { file, text } = source;
  const code = [...text.matchAll(CODE)].map(({ index, groups }) => {
    const { opening = '`', block, inline } = groups!;
    return { file, offset: index + opening.length, text: (block ?? inline)!.replaceAll(/^(\s*)\$ /gm, '$1  ') };
  });
  const others = actionsOf(plan.steps).flatMap(({ at }) => {
    if (at.file !== file) return [];
    const { start, end } = source.locate(at.pointer);
    const isCovered = code.some(({ offset, text: own }) => offset < lineEnd(text, end) && lineStart(text, start) < offset + own.length);
    return isCovered ? [] : { file, offset: start, text: text.slice(start, end) };
  });
  return [...code, ...others];
}

/** Gives a place whose commands have the runbook's way of access, or says why there is none. */
export function withAccess(
  plan: Plan,
  sources: ReadonlyMap<string, Source>,
  format: string,
): (place: InsertionPlace) => InsertionPlace | Unclear {
  const files = filesOf(plan, sources, format);
  const isPlaybook = format === 'ansible';
  const fragments = files.flatMap((source) =>
    format === 'shell' ? { file: source.file, text: source.text, offset: 0 } : codeIn(source, plan),
  );
  const script = scriptText(isPlaybook ? [] : fragments);
  const inPlaybook = new Map<string, TaskAccess | Unclear>();

  return (place) => {
    const { at } = place.step;
    const position = { file: at.file, offset: sources.get(at.file)!.locate(at.pointer).start };
    const problems: Unclear[] = [];

    function accessOf(program: string): TaskAccess | Unclear {
      if (isPlaybook) return inPlaybook.getOrInsertComputed(program, () => accessInPlaybook(program, files));
      const client = clientAt(program, script, position, program);
      return isUnclear(client) ? client : { client };
    }

    function onHost(command: InsertedCommand, host: string, { nodes, command: { over } }: InsertedTask): InsertedCommand {
      const hosts = host === NODE ? (over ?? nodes) : [host];
      const login = loginAt(hosts, host === NODE && !over, script, position);
      if (isUnclear(login)) problems.push(login);
      return typeof login === 'function' ? { ...command, login } : command;
    }

    function throughClient(command: InsertedCommand, program: string): InsertedCommand {
      if (placesOf(program, command.text).length === 0) return command;
      const access = accessOf(program);
      if (isUnclear(access)) problems.push(access);
      if (isUnclear(access)) return command;
      if (isPlaybook) return { ...command, access: { ...access, program } };
      const { text, multilineText } = command;
      const multiline = multilineText !== undefined && { multilineText: withClient(multilineText, program, access.client) };
      return { ...command, text: withClient(text, program, access.client), ...multiline };
    }

    function adapted(own: Command, task: InsertedTask): InsertedCommand {
      const command = {
        ...own,
        ...(own.undo && { undo: adapted(own.undo, task) }),
        ...(own.unattended && { unattended: adapted(own.unattended, task) }),
      };
      if (own.appliance) return command;
      if (own.host !== undefined) return onHost(command, own.host, task);
      return ['kubectl', ...nodeApiClients()].reduce(throughClient, command);
    }

    const insertion: InsertionPlace['insertion'] = (line) => {
      const { nodes, before, pauses, after } = place.insertion(line);
      const adaptedTasks = (tasks: readonly InsertedTask[]): InsertedTask[] =>
        tasks.map((task) => ({ ...task, command: adapted(task.command, task) }));
      return { nodes, before: adaptedTasks(before), pauses: adaptedTasks(pauses), after: adaptedTasks(after) };
    };
    for (const usesSsh of [true, false]) insertion({ usesSsh, isAwaited: false });
    return problems[0] ?? { ...place, insertion };
  };
}
