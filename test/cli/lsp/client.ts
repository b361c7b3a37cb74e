/** A small editor for tests and benchmarks. It speaks to the built server through the protocol's own library. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import {
  type CodeAction,
  type CodeLens,
  createMessageConnection,
  StreamMessageReader,
  StreamMessageWriter,
} from 'vscode-languageserver/node';
import { TextDocument } from 'vscode-languageserver-textdocument';

const CLI = fileURLToPath(new URL('../../../dist/cli.cjs', import.meta.url));

const CAPABILITIES = {
  window: { workDoneProgress: true },
  workspace: { workspaceEdit: { documentChanges: true, resourceOperations: ['create'] } },
};

/** `command` starts the server, without the word `lsp`. */
export async function startEditor(folder: string, { args = [], command = [process.execPath, CLI], capabilities = CAPABILITIES } = {}) {
  const server = spawn(command[0], [...command.slice(1), 'lsp', ...args], { stdio: ['pipe', 'pipe', 'inherit'] });
  const connection = createMessageConnection(new StreamMessageReader(server.stdout), new StreamMessageWriter(server.stdin));
  const uriOf = (file: string): string => pathToFileURL(join(folder, file)).href;
  const documents = new Map<string, { version: number; text: string }>();
  /** Every notification of diagnostics, in order. */
  const published = [];
  const progress = [];
  const waiting = new Set<() => void>();

  connection.onNotification('textDocument/publishDiagnostics', (one) => {
    published.push(one);
    for (const wake of waiting) wake();
  });
  connection.onRequest('window/workDoneProgress/create', () => null);
  connection.onUnhandledProgress(({ value }) => progress.push(value.kind));
  connection.listen();
  await connection.sendRequest('initialize', { processId: null, rootUri: uriOf('.'), capabilities });
  await connection.sendNotification('initialized', {});

  const diagnostics = (file: string) => published.findLast(({ uri }) => uri === uriOf(file))?.diagnostics ?? [];

  /** Resolves at the first notification after which `holds` is true. */
  function until(holds: () => boolean): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const wake = () => holds() && waiting.delete(wake) && resolve();
    waiting.add(wake);
    wake();
    return promise;
  }

  /** Opens or changes a file, and resolves to its first diagnostics. */
  async function type(file: string, text: string) {
    const uri = uriOf(file);
    const version = (documents.get(uri)?.version ?? 0) + 1;
    documents.set(uri, { version, text });
    if (version === 1) await connection.sendNotification('textDocument/didOpen', { textDocument: { uri, version, text, languageId: '' } });
    else await connection.sendNotification('textDocument/didChange', { textDocument: { uri, version }, contentChanges: [{ text }] });
    const first = () => published.find((one) => one.uri === uri && one.version >= version);
    await until(() => first() !== undefined);
    return first().diagnostics;
  }

  /** Lines count from 1. */
  async function hover(file: string, line: number): Promise<string | undefined> {
    const position = { line: line - 1, character: 0 };
    const result = await connection.sendRequest<{ contents: { value: string } } | null>('textDocument/hover', {
      textDocument: { uri: uriOf(file) },
      position,
    });
    return result?.contents.value;
  }

  /** The server answers a hover once the simulation has ended. */
  async function settled(file: string) {
    await hover(file, 1);
    return diagnostics(file);
  }

  async function lenses(file: string): Promise<string[]> {
    const all = await connection.sendRequest<CodeLens[]>('textDocument/codeLens', { textDocument: { uri: uriOf(file) } });
    return all.map(({ command }) => command!.title);
  }

  function actions(file: string, line: number): Promise<CodeAction[]> {
    const at = { line: line - 1, character: 0 };
    const parameters = { textDocument: { uri: uriOf(file) }, range: { start: at, end: at }, context: { diagnostics: [] } };
    return connection.sendRequest('textDocument/codeAction', parameters);
  }

  /** The text that an action makes of a file. */
  function edited(file: string, { edit }, text = documents.get(uriOf(file))?.text ?? ''): string {
    const uri = uriOf(file);
    const edits = edit.changes?.[uri] ?? edit.documentChanges.find(({ textDocument }) => textDocument?.uri === uri).edits;
    return TextDocument.applyEdits(TextDocument.create(uri, '', 0, text), edits);
  }

  async function close(file: string): Promise<void> {
    documents.delete(uriOf(file));
    await connection.sendNotification('textDocument/didClose', { textDocument: { uri: uriOf(file) } });
  }

  /** Resolves to the exit status. */
  async function stop(): Promise<number> {
    const exited = once(server, 'exit');
    await connection.sendRequest('shutdown');
    await connection.sendNotification('exit');
    const [status] = await exited;
    connection.dispose();
    return status;
  }

  return { server, published, progress, uriOf, diagnostics, until, type, hover, lenses, settled, actions, edited, close, stop };
}

export type Editor = Awaited<ReturnType<typeof startEditor>>;
