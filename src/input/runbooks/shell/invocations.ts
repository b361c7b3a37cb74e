/** Records each command with all that decides what it does. */
import { lazy, memoize, memoizePerKey } from '../../../model/memoize.js';
import { shellComments, type SimpleCommand, quoteWord, formatCommand, hasUnknown } from '../../../source/shell.js';
import type { Invocation, ValueOrigin } from '../runbook.js';
import { callPath, loopDepth } from './failures/history.js';
import { fileEntry } from './provenance.js';
import type { Session, State, Script } from './state.js';
import { inputOf } from './streams.js';
import { scalarOf } from './variables.js';

/** The variables that a script has put into the environment of its commands so far. */
const exportedIn = memoize((_: Session) => new Set<string>());

const COPIES = /^(?:scp|rsync|cp|install)$/;

/** Call it for a declaration, such as `export NAME=value`. */
export function noteExports({ session }: State, declaration: string): void {
  if (!/^(?:export|\w+\s+-\w*x)/.test(declaration)) return;
  for (const [, name] of declaration.matchAll(/\s([A-Za-z_]\w*)(?=[=\s]|$)/g)) exportedIn(session).add(name!);
}

/** With `set -a`, every assignment exports its variable. */
const exportsAll = memoize(({ text }: Script): boolean => /^\s*set .*(?:-[a-z]*a\b|-a[a-z]*|allexport)/m.test(text));

/** A value that is known only at run time is bound to the lines that compute it: the whole pipeline, and the assignments that it uses. */
const linesComputing = memoizePerKey((script: Script, command: string): string[] => {
  const lines = script.text.replaceAll(/(?:\\|(\|))\n/g, '$1').split('\n');
  const start = command.split(/\\?\n/, 1)[0]!;
  const found = new Set(lines.filter((line) => line.includes(start)));
  for (const line of found)
    for (const [, name] of line.matchAll(/\$\{?([A-Za-z_]\w*)/g)) {
      const assigns = new RegExp(`\\b${name}\\+?=|\\b(?:for|read)\\b.* ${name}\\b.*[(<\`]|\\|.*\\bread\\b.* ${name}\\b`);
      for (const other of lines) if (assigns.test(other)) found.add(other);
    }
  return [...found].map((line) => line.slice(0, shellComments(line)[0]?.span.start).trim());
});

export function recordInvocation(state: State, command: SimpleCommand, replaced: readonly string[]): void {
  const { at, hosts = [], directory, written, script, session, commandText, frame } = state;
  const { words, input = '' } = command;
  const ownInput = inputOf(state);
  const exported = exportedIn(session);
  for (const name of Object.keys(command.environment)) exported.add(name);
  const names = exportsAll(script) ? [...state.variables.keys()] : [...exported].filter((name) => state.variables.has(name));
  const values = new Map(names.map((name) => [name, scalarOf(state, name) ?? '']));
  const pathsIn = (): string[] => words.flatMap((word) => word.split(/[=@]/));
  function texts(): string[] {
    const own = [formatCommand(command), input, ...pathsIn().map((path) => written.get(path) ?? '')];
    const unknown = [...values].filter(([, value]) => hasUnknown(value)).map(([name]) => `${name}=`);
    const computed = [...words, ...own].some(hasUnknown) ? [commandText, ...unknown] : unknown;
    const environment = [...values].map(([name, value]) => `${name}=${quoteWord(value)}`);
    return [...own, ...environment, ...computed.flatMap((text) => linesComputing(script, text))];
  }
  const unknownFiles = written.size === 0 ? [] : pathsIn().filter((path) => hasUnknown(written.get(path) ?? ''));
  const ofFiles = unknownFiles.flatMap((path) => session.provenance.sourcesOf(...fileEntry(path)));
  const ofStatement = session.provenance.current;
  function origins(): ValueOrigin[] {
    const isUnknown = [...words, input, ...values.values()].some(hasUnknown);
    const sources = isUnknown ? [...ofStatement, ...ofFiles] : ofFiles;
    return sources.flatMap((source) => (source.kind === 'output' && source.invocation.asOrigin?.()) || []);
  }
  const asOrigin = lazy(
    (): ValueOrigin => ({
      text: `${formatCommand(command)}\n${ownInput ?? ''}`,
      site: [at.file, ...callPath({ frame })].join(),
      loops: loopDepth(frame),
    }),
  );
  const destination = words.some((word) => COPIES.test(word)) ? words.at(-1)!.replace(/^[^/]*:/, '') : undefined;
  const invocation: Invocation = {
    at,
    hosts,
    texts,
    origins,
    asOrigin,
    folders: [directory],
    directory,
    destination,
    shell: { command, input: ownInput, written, replaced, callsFunction: state.functions.has(words[0] ?? '') },
  };
  session.context.invocations.push(invocation);
  session.provenance.add([{ kind: 'output', invocation }]);
}
