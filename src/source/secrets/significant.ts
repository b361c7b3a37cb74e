/** The part of a text that an acceptance is bound to. */
import { memoizeRecent } from '../../model/memoize.js';
import { findDirectSecrets, TEXT } from './find.js';
import { blankSpans } from './mask.js';
import { isSecretName } from './names.js';
import { BLOCK_OF_DATA } from './patches.js';

/** `#!`, `#include` and `#cloud-config` have an effect, so a comment needs a space. */
const COMMENT_OR_BLANK = /^\s*(?:#+(?:\s.*)?)?$/;

const SECRET_KIND = /\bkind"?: *["']?Secret\b/;
const MAPPING_OF_DATA = /\b(?:data|stringData)"?:\s*\{[^}]*\}/g;
const NAMED_VALUE = /\bname"?: *["']?([\w.-]+)["']?[,\s]+"?value"?: *(?:"[^"\n]*"|'[^'\n]*'|[^\n,}]*)/g;

/** Removes the data of Secrets, and the values of environment variables that are named like credentials. */
function withoutManifestSecrets(text: string): string {
  const withoutData = (document: string): string => document.replaceAll(BLOCK_OF_DATA, '').replaceAll(MAPPING_OF_DATA, '');
  const documents = text
    .split(/^(?=---|- apiVersion:)/m)
    .map((document) => (SECRET_KIND.test(document) ? withoutData(document) : document));
  return documents.join('').replaceAll(NAMED_VALUE, (pair, name: string) => (isSecretName(name) ? name : pair));
}

/** The tasks of a playbook share most of their arguments and templates. */
const MAX_CACHED = 50_000;

/** A text without comment lines, blank lines and the credentials that it shows. Even the length of a credential is gone. */
export const significantText = memoizeRecent((text): string => {
  const lines = text.split(/\r?\n/).filter((line) => !COMMENT_OR_BLANK.test(line));
  const code = withoutManifestSecrets(lines.join('\n'));
  const { spans } = findDirectSecrets(code, TEXT, { syntax: 'data' });
  return blankSpans(code, spans).replaceAll(/\*{2,}/g, '**');
}, MAX_CACHED);

const CREDENTIAL_NAME = /pass|pw|secret|token|cred|key/i;

/** The same for a file. If its name or its option suggests a credential, lines of a single word are left out too. */
export function significantContent(name: string, text: string): string {
  return significantText(CREDENTIAL_NAME.test(name) ? text.replaceAll(/^[^\s=(]*[^\s=(:]=*\r?$/gm, '') : text);
}
