/** Annotations in the terms of the Language Server Protocol, whose lines and UTF-16 columns count from 0. */
import { existsSync } from 'node:fs';
import {
  type CodeAction,
  CodeActionKind,
  type CodeLens,
  CreateFile,
  type Diagnostic,
  DiagnosticSeverity,
  type Range,
  TextDocumentEdit,
  type TextEdit,
  type WorkspaceEdit,
  type WorkspaceEditClientCapabilities,
} from 'vscode-languageserver/node';
import { type Annotation, startOfFile } from '../../report/editor/annotations.js';
import type { Lens } from '../../report/editor/lenses.js';
import type { QuickFix } from '../../report/editor/quick-fixes.js';
import type { Location } from '../../source/source.js';

/** How the client names a file. The version is null unless the file is open. */
export type Identify = (file: string) => { readonly uri: string; readonly version: number | null };

const SEVERITIES = { error: DiagnosticSeverity.Error, warning: DiagnosticSeverity.Warning, info: DiagnosticSeverity.Information };

const rangeOf = ({ line, column, endLine, endColumn }: Location): Range => ({
  start: { line: line - 1, character: column - 1 },
  end: { line: endLine - 1, character: endColumn - 1 },
});

export const diagnosticOf = ({ location, severity, rule, message, related }: Annotation, identify: Identify): Diagnostic => ({
  range: rangeOf(location),
  severity: SEVERITIES[severity],
  source: 'premortem',
  code: rule,
  message,
  relatedInformation: related.map((one) => ({
    location: { uri: identify(one.location.file).uri, range: rangeOf(one.location) },
    message: one.message,
  })),
});

/** It has no command, so it only shows its text. */
export const codeLensOf = ({ file, text }: Lens): CodeLens => ({
  range: rangeOf(startOfFile(file)),
  command: { title: text, command: '' },
});

/** With versions, the client refuses an edit of a text that has changed since. Undefined if it cannot create a missing answers file. */
function editOf({ replacements }: QuickFix, identify: Identify, client: WorkspaceEditClientCapabilities): WorkspaceEdit | undefined {
  const files = [...Map.groupBy(replacements, ({ location }) => location.file)].map(([file, own]) => {
    const document = identify(file);
    const edits = own.map(({ location, text }): TextEdit => ({ range: rangeOf(location), newText: text }));
    return { document, edits, isNew: document.version === null && !existsSync(file) };
  });
  const created = files.filter(({ isNew }) => isNew).map(({ document }) => CreateFile.create(document.uri, { ignoreIfExists: true }));
  if (created.length > 0 && !client.resourceOperations?.includes('create')) return undefined;
  if (created.length === 0 && !client.documentChanges)
    return { changes: Object.fromEntries(files.map(({ document, edits }) => [document.uri, edits])) };
  return { documentChanges: [...created, ...files.map(({ document, edits }) => TextDocumentEdit.create(document, edits))] };
}

export function actionsOf(annotation: Annotation, identify: Identify, client: WorkspaceEditClientCapabilities): CodeAction[] {
  return annotation.fixes.flatMap((fix) => {
    const { title, isPreferred } = fix;
    const edit = editOf(fix, identify, client);
    return edit ? { title, kind: CodeActionKind.QuickFix, isPreferred, diagnostics: [diagnosticOf(annotation, identify)], edit } : [];
  });
}
