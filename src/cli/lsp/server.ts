/** Connects the Language Server Protocol to a workspace. It knows nothing about plans. */
import { resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import {
  type ClientCapabilities,
  CodeActionKind,
  CodeLensRefreshRequest,
  type Connection,
  type InitializeParams,
  MarkupKind,
  TextDocuments,
  TextDocumentSyncKind,
  type WorkDoneProgressServerReporter,
} from 'vscode-languageserver/node';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { uniqueBy } from '../../model/collections.js';
import { lazy } from '../../model/memoize.js';
import { unlessThrows } from '../../model/values.js';
import { canonicalPath } from '../../project/discovery/files.js';
import type { DocumentCheck, EditorOptions } from '../../project/editor/request.js';
import { openWorkspace } from '../../project/editor/workspace.js';
import { VERSION } from '../../project/version.js';
import { type Annotation, annotationKey } from '../../report/editor/annotations.js';
import { actionsOf, codeLensOf, diagnosticOf, type Identify } from './convert.js';

/** Undefined for a document that is no file, such as an earlier revision. */
const pathOf = (uri: string): string | undefined => unlessThrows(() => fileURLToPath(uri));

/** Relative paths, in options and in messages, start at the root of the workspace. */
function enterWorkspace({ workspaceFolders, rootUri }: InitializeParams): void {
  const root = pathOf(workspaceFolders?.[0]?.uri ?? rootUri ?? '');
  if (root !== undefined) unlessThrows(() => process.chdir(root));
}

/** Sends the diagnostics of the checked file, and of every other file whose diagnostics have changed. */
function publisher(connection: Connection, identify: Identify): (annotations: readonly Annotation[], checked: string) => void {
  const sent = new Map<string, string>();
  return (annotations, checked) => {
    const byFile = Map.groupBy(uniqueBy(annotations, annotationKey), ({ location }) => canonicalPath(location.file));
    const own = canonicalPath(checked);
    for (const file of new Set([own, ...sent.keys(), ...byFile.keys()])) {
      const diagnostics = (byFile.get(file) ?? []).map((annotation) => diagnosticOf(annotation, identify));
      const text = JSON.stringify(diagnostics);
      if (file !== own && sent.get(file) === text) continue;
      if (diagnostics.length > 0) sent.set(file, text);
      else sent.delete(file);
      const { uri, version } = identify(file);
      void connection.sendDiagnostics({ uri, diagnostics, ...(version !== null && { version }) });
    }
  };
}

/** A file without diagnostics is not clean before its simulation has ended, so the editor shows that it runs. */
function progressDisplay({ window }: Connection): (isBusy: boolean) => void {
  let shown: Promise<WorkDoneProgressServerReporter | undefined> | undefined;
  async function begin(): Promise<WorkDoneProgressServerReporter> {
    const progress = await window.createWorkDoneProgress();
    progress.begin('Simulating');
    return progress;
  }
  return (isBusy) => {
    if (!isBusy) void shown?.then((progress) => progress?.done());
    shown = isBusy ? (shown ?? begin().catch(() => undefined)) : undefined;
  };
}

export function serve(connection: Connection, options: EditorOptions): void {
  const documents = new TextDocuments(TextDocument);
  const isAt = (uri: string, file: string): boolean => canonicalPath(pathOf(uri) ?? '') === canonicalPath(file);
  const identify: Identify = (file) => {
    const open = documents.all().find(({ uri }) => isAt(uri, file));
    return { uri: open?.uri ?? pathToFileURL(resolve(file)).href, version: open?.version ?? null };
  };
  let client: ClientCapabilities = {};
  const showProgress = progressDisplay(connection);
  /** A change of another file can change the code lenses of a document that was not edited. */
  function onBusy(isBusy: boolean): void {
    showProgress(isBusy);
    if (!isBusy && client.workspace?.codeLens?.refreshSupport) connection.sendRequest(CodeLensRefreshRequest.type).catch(() => undefined);
  }
  const workspace = lazy(() => openWorkspace(options, { onAnnotations: publisher(connection, identify), onBusy }));

  async function checksOf(uri: string, stage: 'simulation' | 'edits'): Promise<DocumentCheck[]> {
    const path = pathOf(uri);
    return path === undefined ? [] : workspace().checksOf(path, stage);
  }

  connection.onInitialize((parameters) => {
    client = parameters.capabilities;
    enterWorkspace(parameters);
    // The threads load while the client opens its documents.
    workspace();
    return {
      serverInfo: { name: 'premortem', version: VERSION },
      capabilities: {
        textDocumentSync: { openClose: true, change: TextDocumentSyncKind.Incremental },
        hoverProvider: true,
        codeLensProvider: {},
        codeActionProvider: { codeActionKinds: [CodeActionKind.QuickFix] },
      },
    };
  });

  documents.onDidChangeContent(({ document }) => {
    const path = pathOf(document.uri);
    if (path !== undefined) workspace().update(path, document.getText());
  });

  documents.onDidClose(({ document }) => {
    const path = pathOf(document.uri);
    if (path !== undefined) workspace().close(path);
  });

  connection.onHover(async ({ textDocument: { uri }, position }) => {
    const line = position.line + 1;
    const all = (await checksOf(uri, 'simulation')).flatMap(({ hovers }) => hovers);
    const around = all.filter((hover) => hover.line <= line && line <= hover.endLine && isAt(uri, hover.file));
    const innermost = Math.max(...around.map((hover) => hover.line));
    const texts = new Set(around.filter((hover) => hover.line === innermost).map(({ text }) => text));
    return texts.size === 0 ? null : { contents: { kind: MarkupKind.PlainText, value: [...texts].join('\n\n') } };
  });

  connection.onCodeLens(async ({ textDocument: { uri } }) => {
    const all = (await checksOf(uri, 'simulation')).flatMap(({ lenses = [] }) => lenses);
    const own = all.filter(({ file }) => isAt(uri, file));
    return uniqueBy(own, ({ text }) => text).map(codeLensOf);
  });

  connection.onCodeAction(async ({ textDocument: { uri }, range, context }) => {
    if (context.only && !context.only.includes(CodeActionKind.QuickFix)) return [];
    const isSelected = ({ location: { file, line } }: Annotation): boolean =>
      range.start.line < line && line <= range.end.line + 1 && isAt(uri, file);
    const selectedIn = async (stage: 'simulation' | 'edits'): Promise<Annotation[]> =>
      (await checksOf(uri, stage)).flatMap(({ annotations }) => annotations).filter(isSelected);
    const simulated = await selectedIn('simulation');
    const selected = simulated.some(({ kind }) => kind === 'mistake') ? await selectedIn('edits') : simulated;
    return uniqueBy(selected, annotationKey).flatMap((one) => actionsOf(one, identify, client.workspace?.workspaceEdit ?? {}));
  });

  documents.listen(connection);
  connection.listen();
}
