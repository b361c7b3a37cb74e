/** Programs that run other commands: on another host, or once for each item of their input. */
import { hasUnknown, quoteWord, replaceUnknown, unknownValue } from '../../../source/shell.js';
import { inBatches, namedNodes } from '../groups.js';
import { splitLines, splitWords } from '../text/evaluation.js';
import { SSH_FLAGS, XARGS_FLAGS } from '../commands/wrappers.js';
import { type Arguments, parseArguments } from '../commands/flags.js';
import { nodeBehind, suggestAlias } from './aliases.js';
import { consumeInput } from './early-ends.js';
import { filesAfterLeaving, filesOn } from './host-files.js';
import { sequence } from './expand.js';
import { givenNodeList } from './input-names.js';
import { logIn } from './pasted-lines.js';
import { awaitJobs, capture, inSubshell, runText, spawn, startJob } from './processes.js';
import { readFile } from './script.js';
import { observe } from './observations.js';
import { NEW_SHELL, print, report, scoped, type State, type Status, UNKNOWN_OUTPUT } from './state.js';
import { isDisruptive } from './steps.js';
import { outputName } from './unknowns.js';
import { isAnonymous } from './variables.js';
import { inputOf, withInput, withPipe } from './streams.js';
import { workingDirectory } from './footprints.js';
import { STAND_IN } from '../paths/stand-in.js';

/** Runs a command that is already split into words. */
export type Call = (state: State, words: readonly string[]) => Status;
export type Runner = (state: State, args: readonly string[], call: Call) => Status;

const ANY_SSH_FLAGS = `${SSH_FLAGS} O= P= Q= W= w= *`;
const SSH_FAILURE = 255;

export function onHost(state: State, destination: string, run: (remote: State) => Status): Status {
  const address = destination.replace(/^ssh:\/\//, '').replace(/^([^:]*):\d+$/, '$1');
  const node = nodeBehind(state, address);
  const { paths } = state.session;
  const watched = paths ? STAND_IN : node;
  paths?.notes.watched.push(address);
  if (watched !== undefined && !observe(state, 'host-up', watched)) return SSH_FAILURE;
  const host = node ?? (address.slice(address.lastIndexOf('@') + 1) || UNKNOWN_OUTPUT);
  const hosts = [replaceUnknown(host, (name) => unknownValue((isAnonymous(name) && outputName(state)) || name))];
  const isTested = state.isTested || state.options.has('errexit');
  const { length } = state.steps;
  const written = filesOn(state, host);
  const outer = state.written;
  const { status, stdout } = capture(state, run, {
    ...withPipe(withInput({ descriptors: new Map([[2, state.descriptors.get(2)]]) }, inputOf(state))),
    ...NEW_SHELL,
    ...(paths ? { hosts: [STAND_IN], login: host } : { hosts }),
    // A session starts in the home directory.
    directory: workingDirectory(state) === undefined ? state.directory : '',
    startDirectory: undefined,
    written,
    variables: new Map(),
    callerVariables: state.variables,
    args: [],
    options: new Set(),
    caller: undefined,
    status: 0,
    isTested,
  });
  state.written = filesAfterLeaving(host, outer, written, state.written);
  print(state, stdout);
  if (node === undefined && state.steps.slice(length).some((step) => isDisruptive(step) && namedNodes(step.document).includes(host)))
    suggestAlias(state, host);
  return status;
}

/** Runs a command on a host, where it reads the input of the caller. Without a command, that input is the script. */
export function remoteShell(state: State, destination: string, command: string): Status {
  const script = command || (inputOf(state) ?? '');
  return onHost(state, destination, (remote) => runText(command ? remote : Object.assign(remote, withInput(remote, undefined)), script));
}

/** The input of a remote command whose client may not pass it on. A shell that reads it is a doubt. */
export const uncertainInput = (state: State): string | undefined => inputOf(state) && UNKNOWN_OUTPUT;

/** An unknown word in front of a node stands for options. */
function leadingOptions(state: State, args: readonly string[]): Arguments {
  const options = parseArguments(args, ANY_SSH_FLAGS, true);
  const [first = '', ...rest] = options.operands;
  if (!hasUnknown(first) || replaceUnknown(first, () => '') !== '') return options;
  const following = parseArguments(rest, ANY_SSH_FLAGS, true);
  return nodeBehind(state, following.operands[0] ?? '') === undefined ? options : following;
}

export const ssh: Runner = (state, args) => {
  const before = leadingOptions(state, args);
  const [destination = '', ...rest] = before.operands;
  const after = parseArguments(rest, ANY_SSH_FLAGS, true);
  if (before.has('N', 'O', 'V', 'G') || after.has('N')) return 0;
  if (rest.length === 0 && /\s|^(?:reboot|poweroff)$/.test(destination)) {
    report(state, 'error', 'the host of this command is empty, so it is not simulated', 'set it with --var NAME=VALUE');
    return SSH_FAILURE;
  }
  if (
    after.operands.length === 0 &&
    inputOf(state) === undefined &&
    logIn(state, nodeBehind(state, destination) ?? destination.split('@').at(-1))
  )
    return 0;
  const run = (inner: State): Status => remoteShell(inner, destination, after.operands.join(' '));
  if (before.has('f') || after.has('f')) return inSubshell(state, (inner) => startJob(inner, run));
  const ignoresInput = [before, after].some(({ has, all }) => has('n') || all('o').some((option) => /^StdinNull[= ]yes$/i.test(option)));
  if (ignoresInput) return scoped(state, withInput(state, inputOf(state) && ''), () => run(state));
  const status = run(state);
  // ssh sends all of its input to the host, whether the remote command reads that input or not (ShellCheck SC2095).
  if (status !== SSH_FAILURE) consumeInput(state, 'ssh');
  return status;
};

/** Runs something for each item. A limit that is absent, zero or unknown means all at once. */
function fanOut<T>(state: State, items: readonly T[], limit: string | undefined, run: (child: State, item: T) => Status): Status {
  const start = (item: T): State => spawn(state, (child) => run(child, item), withInput(state, undefined));
  if (state.recording) return state.session.paths!.fanOut(state, items, limit, (index) => start(items[index]!).status);
  const children = items.map(start);
  for (const child of children) {
    awaitJobs(child);
    state.stdout += child.stdout;
  }
  const isKnown = /^\d+$/.test(limit ?? '');
  const steps = inBatches(
    children.map((child) => child.steps),
    (isKnown && Number(limit)) || items.length,
    state.at,
  );
  if (!isKnown && steps.length > 0 && items.length > 1)
    report(state, 'info', 'no limit on concurrent commands is given: all are simulated at once', 'state the limit in an option');
  state.steps.push(...steps);
  const failed = children.find(({ status }) => status !== 0);
  return failed ? failed.status : 0;
}

function chunks(items: readonly string[], size: number): string[][] {
  return Array.from({ length: Math.ceil(items.length / size) }, (_, index) => items.slice(index * size, (index + 1) * size));
}

/** After this status, xargs starts no further command (https://pubs.opengroup.org/onlinepubs/9799919799/utilities/xargs.html). */
export const STOPS_XARGS = 255;

const xargs: Runner = (state, args, call) => {
  const options = parseArguments(args, `${XARGS_FLAGS} a= *`, true);
  const input = (options.has('a') ? readFile(state, options.value('a')!) : inputOf(state)) ?? UNKNOWN_OUTPUT;
  if (!options.has('a')) consumeInput(state, 'xargs');
  const delimiter = options.value('d');
  const lines = (givenNodeList(state, input) ?? splitLines((delimiter ? input.replaceAll(delimiter, '\n') : input).replaceAll(/["']/g, '')))
    .map((line) => line.trim())
    .filter(Boolean);
  const command = options.operands.length > 0 ? options.operands : ['echo'];
  const placeholder = options.value('I', 'i', 'replace')?.replace(/^true$/, '{}');
  const items = options.has('L', 'l') ? lines : lines.flatMap(splitWords);
  const size = Math.max(1, Number(options.value('max-args', 'L', 'l') ?? items.length) || 1);
  const commands = placeholder
    ? lines.map((line) => command.map((word) => word.replaceAll(placeholder, () => line)))
    : chunks(items, size).map((chunk) => [...command, ...chunk.flatMap(splitWords)]);
  const limit = options.value('max-procs') ?? '1';
  let hasStopped = false;
  const run = (child: State, words: string[]): Status => {
    const status = hasStopped ? STOPS_XARGS : call(child, words);
    hasStopped = limit === '1' && child.failure !== undefined && status === STOPS_XARGS;
    return status;
  };
  return scoped(state, { isTyped: false }, () => fanOut(state, commands, limit, run));
};

const parallel: Runner = (state, args) => {
  const { operands, value, has } = parseArguments(
    args,
    'j= P= jobs= max-procs= I= a= n= delay= halt= joblog= timeout= retries= S= sshlogin= *',
    true,
  );
  const separator = operands.findIndex((word) => /^::::?$/.test(word));
  const template = (separator < 0 ? operands : operands.slice(0, separator)).join(' ');
  const listed = operands.slice(separator + 1);
  if (has('nonall')) return onHosts(state, (value('S', 'sshlogin') ?? UNKNOWN_OUTPUT).split(','), value('j', 'jobs'), template);
  const file = operands[separator] === '::::' ? listed[0] : value('a');
  const items = operands[separator] === ':::' ? listed : splitLines((file ? readFile(state, file) : inputOf(state)) ?? UNKNOWN_OUTPUT);
  const placeholder = value('I') || (template.includes('{1}') ? '{1}' : '{}');
  return fanOut(state, listed.includes(':::') ? [UNKNOWN_OUTPUT] : items, value('j', 'P', 'jobs', 'max-procs'), (child, item) => {
    const word = hasUnknown(item) || template === '' ? item : quoteWord(item);
    return runText(child, template.includes(placeholder) ? template.replaceAll(placeholder, () => word) : `${template} ${word}`);
  });
};

/** Expands host lists such as `cp-[1-3,5],db`. */
function hostList(state: State, list: string): string[] {
  if (list.startsWith('^')) return hostFile(state, list.slice(1));
  return (list.match(/(?:\[[\d,-]*\]|[^,\s])+/g) ?? []).flatMap((entry) => {
    const [prefix, ranges, suffix = '', more] = entry.split(/[[\]]/);
    if (ranges === undefined || more !== undefined) return entry;
    return ranges.split(',').flatMap((range) => {
      const [from = '', to = from] = range.split('-');
      return sequence(state, Number(from), Number(to), 1).map((number) => prefix + `${number}`.padStart(from.length, '0') + suffix);
    });
  });
}

const hostFile = (state: State, path: string): string[] => (readFile(state, path) ?? UNKNOWN_OUTPUT).match(/^[^#\s]+/gm) ?? [];

/** `passesInput`: the client is known to send its input to every host. Without a command, any client takes its input for the script. */
export function onHosts(state: State, hosts: readonly string[], limit: string | undefined, command: string, passesInput = false): Status {
  const input = passesInput || !command ? inputOf(state) : uncertainInput(state);
  return fanOut(state, hosts.length > 0 ? hosts : [UNKNOWN_OUTPUT], limit, (child, host) =>
    remoteShell(Object.assign(child, withInput(child, input)), host, command),
  );
}

/** clush(1) redirects its input to the remote commands, which pdsh(1) does not promise. */
const pdsh =
  (passesInput: boolean): Runner =>
  (state, args) => {
    const { operands, all, value, has } = parseArguments(args, 'w= x= f= l= t= u= R= g= o= fanout= user= *', true);
    const excluded = new Set(all('x').flatMap((list) => hostList(state, list)));
    const hosts = all('w').flatMap((list) => hostList(state, list));
    return onHosts(
      state,
      hosts.filter((host) => !excluded.has(host)),
      value('f', 'fanout'),
      operands.join(' '),
      passesInput && !has('n', 'nostdin'),
    );
  };

const pssh: Runner = (state, args) => {
  const { operands, all, value, has } = parseArguments(args, 'h= H= l= p= o= e= t= O= x= X= hosts= host= user= par= timeout= *', true);
  const hosts = [...all('h', 'hosts').flatMap((path) => hostFile(state, path)), ...all('H', 'host').flatMap(splitWords)];
  return onHosts(state, hosts, value('p', 'par'), operands.join(' '), has('I', 'send-input'));
};

export const RUNNERS: Readonly<Record<string, Runner>> = {
  ssh,
  autossh: (state, args, call) => ssh(state, args.toSpliced(args.indexOf('-M'), args.includes('-M') ? 2 : 0), call),
  xargs,
  parallel,
  pdsh: pdsh(false),
  clush: pdsh(true),
  pssh,
  'parallel-ssh': pssh,
};
