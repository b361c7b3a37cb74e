/** The part of a text that an acceptance is bound to. */
import { findSecrets, TEXT, maskSpans } from './find.js';

/** `#!`, `#include` and `#cloud-config` have an effect, so a comment needs a space. */
const COMMENT_OR_BLANK = /^\s*(?:#+(?:\s.*)?)?$/;

/** A text without comment lines, blank lines and the credentials that it shows. Even the length of a credential is gone. */
export function significantText(text: string): string {
  const lines = text.split(/\r?\n/).filter((line) => !COMMENT_OR_BLANK.test(line));
  const code = lines.join('\n');
  const spans = [...findSecrets(code, TEXT).spans, ...findSecrets(code, { syntax: 'data' }).spans];
  return maskSpans(code, spans).replaceAll(/\*{2,}/g, '**');
}

const CREDENTIAL_NAME = /pass|pw|secret|token|cred|key|vault/i;

/** The same for a file. If its name or its option suggests a credential, lines of a single word are left out too. */
export function significantContent(name: string, text: string): string {
  return significantText(CREDENTIAL_NAME.test(name) ? text.replaceAll(/^[^\s=(]*[^\s=(:]=*\r?$/gm, '') : text);
}
