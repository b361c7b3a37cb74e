/** Checks the open documents, one request at a time. */
import '../../plugins/registry/all.js';
import type { Parser } from '../../gitops/parser.js';
import { CommandError } from '../../model/command-error.js';
import { escape } from '../../model/escape.js';
import type { Progress } from '../../model/progress.js';
import { annotationsOf } from '../../report/editor/annotations.js';
import { hoversOf } from '../../report/editor/hovers.js';
import { lensesOf } from '../../report/editor/lenses.js';
import { withoutSecrets } from '../../source/secrets/find.js';
import { useEncodings } from '../config/encodings.js';
import { loadConfiguration } from '../config/settings.js';
import { withFileView } from '../discovery/file-view.js';
import { runbooksFor } from '../discovery/select-runbooks.js';
import { lintProject } from '../lint.js';
import { createFileCache } from './file-cache.js';
import { lintedDocument } from './linted-document.js';
import { type CheckRequest, type CheckResult, type DocumentCheck, failedCheck, NO_PLAN } from './request.js';
import { checkText } from './text-mistakes.js';

/** Undefined if the request was cancelled. */
export type Checker = (request: CheckRequest) => Promise<CheckResult | undefined>;

class Cancelled extends Error {}

/** A lint reports its progress before each file and each run. */
const cancelling = ({ cancelled }: CheckRequest): Progress => ({
  stage() {
    if (Atomics.load(cancelled, 0) !== 0) throw new Cancelled();
  },
  end: () => undefined,
});

async function lintDocument(request: CheckRequest, parse: Parser): Promise<DocumentCheck> {
  const { file, options, stage } = request;
  const linted = await lintProject([file], options, cancelling(request), { parse, mitigations: false, edits: stage === 'edits' });
  const document = lintedDocument(file, linted);
  const isRunbook = linted.parsed.some((one) => one.file === file && one.runbook);
  return {
    format: isRunbook ? 'runbook' : 'plan',
    annotations: annotationsOf(document),
    hovers: hoversOf(document),
    lenses: lensesOf(document),
  };
}

async function checkDocument(request: CheckRequest, parse: Parser): Promise<DocumentCheck> {
  const { stage, file, options } = request;
  useEncodings(options);
  if (stage === 'search') return { ...NO_PLAN, runbooks: runbooksFor([file], options, loadConfiguration(options.config)) };
  const check = stage === 'text' ? checkText : lintDocument;
  const checks = await Array.fromAsync(request.runbooks, (runbook) => check({ ...request, file: runbook }, parse));
  const format = checks.find((one) => one.format)?.format;
  return {
    ...(format && { format }),
    included: checks[request.runbooks.indexOf(file)]?.included ?? [],
    annotations: checks.flatMap(({ annotations }) => annotations),
    hovers: checks.flatMap(({ hovers }) => hovers),
    lenses: checks.flatMap(({ lenses = [] }) => lenses),
  };
}

function describeFailure(error: unknown): string {
  const isUsers = error instanceof CommandError;
  const text = isUsers ? [error.message, error.hint].filter(Boolean).join(': ') : `premortem has a bug (${String(error)})`;
  return escape(withoutSecrets(text));
}

export function createChecker(): Checker {
  const startCheck = createFileCache();
  return async (request) => {
    const files = startCheck(request.file, request.texts);
    try {
      const result = await withFileView(files, () => checkDocument(request, files.parse));
      files.finish();
      return { ...result, dependencies: files.dependencies };
    } catch (error) {
      if (error instanceof Cancelled) return undefined;
      return { ...failedCheck(request.file, describeFailure(error)), dependencies: files.dependencies };
    }
  };
}
