/** The files that the commands of a plan read, write and delete, in their order. */
import { type Call, callsOf } from '../../../model/effects.js';
import type { Footprint } from '../../../model/footprint.js';
import { type Place, placeOf } from '../../../model/place.js';
import { actionsOf, type Pair } from '../../../model/plan.js';
import { formatCommand, simpleCommands } from '../../../source/shell.js';
import { parseCommand } from '../../runbooks/commands/parse.js';
import { traitsOf } from '../../runbooks/commands/programs.js';
import { absolutePath, asPattern, splitHost } from '../../runbooks/footprints/paths.js';
import { placeAt } from '../../runbooks/problems.js';
import type { Invocation } from '../../runbooks/runbook.js';
import { displayPath } from '../../runbooks/shell/script.js';

/** A call, or a task that writes a file. `host` is empty on the machine that runs the plan. */
export interface FileUse {
  readonly place: Place;
  readonly host: string;
  readonly directory?: string | undefined;
  readonly footprint: Footprint;
  /** The call is an edit of a configuration file, which is judged as such. */
  readonly isEdit?: boolean;
  /** The files that redirections have created by then. */
  readonly redirected?: ReadonlyMap<string, string>;
  /** The files that its own redirections empty first. */
  readonly replaced?: readonly string[] | undefined;
  readonly call?: Call;
  readonly callsFunction?: boolean | undefined;
  readonly module?: string | undefined;
  /** The arguments of a module whose footprint is not recorded. */
  readonly texts?: () => readonly string[];
  /** Its program and its arguments. */
  readonly words?: readonly string[];
  /** The commands that produce its unknown values, one on each line. */
  readonly origins?: () => string;
}

/** kubectl reads this file unless it is given another (https://kubernetes.io/docs/concepts/configuration/organize-cluster-access-kubeconfig/). */
const KUBECONFIG = '~/.kube/config';

/** A client of the API creates no file that its footprint does not list. */
function footprintOfCall({ footprint = {}, program, manifest }: Call): Footprint {
  const { reads = [], writes = [], deletes = [] } = footprint;
  if (footprint.isInContainer) return {};
  if (traitsOf(program).callsApi) return { reads: [KUBECONFIG, ...(manifest ? [manifest] : [])], writes };
  return { reads: program.includes('/') ? [program] : reads, writes, deletes };
}

/** The commands inside ssh or a shell are invocations of their own. */
export function usesOfInvocation(invocation: Invocation): FileUse[] {
  const { at, hosts, directory, shell, destination } = invocation;
  const [host = ''] = hosts;
  const place = placeAt(at);
  if (!shell) return destination === undefined ? [] : [{ place, host, footprint: { writes: [destination] } }];
  const words = shell.command.words.map(displayPath);
  if (words.some((word) => word === 'ssh' || traitsOf(word).isShell)) return [];
  const { calls } = parseCommand(formatCommand({ ...shell.command, words }));
  const folder = host === '' || directory?.startsWith('/') ? directory || undefined : undefined;
  return calls.map((call) => ({
    place,
    host: call.host ?? host,
    directory: folder,
    footprint: footprintOfCall(call),
    isEdit: call.edit !== undefined,
    redirected: shell.written,
    replaced: shell.replaced,
    callsFunction: shell.callsFunction,
    call,
    words: words.slice(Math.max(0, words.indexOf(call.program))),
    origins: () => (invocation.origins?.() ?? []).map(({ text }) => text).join('\n'),
  }));
}

const usesOfSteps = ({ plan }: Pair): FileUse[] =>
  actionsOf(plan.steps).flatMap((step) =>
    callsOf(step).map((call) => ({
      place: placeOf(step, 'command'),
      host: call.host ?? step.nodes?.names.join() ?? '',
      footprint: footprintOfCall(call),
      isEdit: call.edit !== undefined,
      call,
      words: simpleCommands(step.command ?? '').flatMap(({ words }) => words.flatMap((word) => word.split(' '))),
    })),
  );

/** The host and the pattern of a path, as `HOST:PATTERN`. */
export function locate(written: string, use: FileUse): string {
  const { host, path } = splitHost(written);
  return `${host ?? use.host}:${asPattern(absolutePath(path, host === undefined ? use.directory : undefined))}`;
}

/** `invocations` are those of a runbook, whose queries and local work on files are no steps. */
export const fileUsesOf = (pair: Pair, invocations: readonly Invocation[]): FileUse[] =>
  invocations.length > 0 ? invocations.flatMap(usesOfInvocation) : usesOfSteps(pair);

/** A module that is no command is known by the footprints that its reader has recorded. */
function usesWithModules(invocation: Invocation): FileUse[] {
  const { at, hosts, module, footprints = [], texts } = invocation;
  if (module === undefined) return usesOfInvocation(invocation);
  const words = footprints.length > 0 ? texts().flatMap((text) => text.split(/[\s="]+/)) : [];
  const own = footprints.map(({ footprint, host }) => ({ place: placeAt(at), host: host ?? '', module, footprint, words }));
  return own.length > 0 ? own : [{ place: placeAt(at), host: hosts[0] ?? '', module, footprint: {}, texts }];
}

/** The same with all that the modules of a playbook write and delete. */
export const allFileUsesOf = (pair: Pair, invocations: readonly Invocation[]): FileUse[] =>
  invocations.length > 0 ? invocations.flatMap(usesWithModules) : usesOfSteps(pair);
