/** Recognizes a changed version, and an instruction to upgrade that has no command. */
import { type Inventory, isControlPlane } from '../../../model/inventory.js';
import { regex, regexWith } from '../../../model/regex.js';
import { KUBEADM_GROUP } from '../../../platforms/kubeadm/platform.js';
import { PROVIDER_NAMES } from '../../../platforms/names.js';
import type { Block } from '../blocks.js';
import type { Surroundings } from '../intent.js';
import type { Outline } from '../outline.js';
import type { Clause } from '../prose/clauses.js';
import type { Sentence } from '../sentences.js';
import type { Excerpt } from '../session.js';
import { requestUpgrade, type UpgradeRequest } from './requests.js';
import { says, words as pattern } from '../words/words.js';
import { setAside } from '../accounting/labels.js';

export const isHosted = ({ controlPlane, nodes }: Inventory): boolean => controlPlane?.managed ?? !nodes.some(isControlPlane);

/** A variable of Terraform or a similar tool. Names in upper case belong to the shell. */
const SETTING = regex`\b(?:TF_VAR_)?(?:[a-z\d]+_)*?(?:cluster|kubernetes|k8s|kube|${PROVIDER_NAMES}|control_plane|master|node|node_?group|node_?pool|orchestrator)(?:_v|V)ersion\b`;
const ASSIGNMENT = new RegExp(String.raw`(${SETTING.source}|^[\s+]*version)\s*[=:]\s*\\?["']?v?(1\.\d+(?:\.\d+)?|[<$])`, 'g');
const RESOURCE = regex`^\s*resource "\w*(?:${PROVIDER_NAMES}|kubernetes|container|k8s)(?:_cluster)?_(cluster|node_group|node_pool|pool)"`;
const MANIFEST = /[\w./-]+\.ya?ml\b/;

const scopeOf = (name: string): UpgradeRequest['scope'] => (/node|orchestrator|pool/i.test(name) ? 'nodes' : 'cluster');

function editsIn(lines: readonly Excerpt[]): UpgradeRequest[] {
  let resource: string | undefined;
  return lines.flatMap(({ text, at }) => {
    if (/^\s*(?:resource|module|data) "/.test(text)) resource = RESOURCE.exec(text)?.[1];
    // In a substitution, the new value is the last.
    const [, name = '', value = ''] = [...text.slice(0, 500).matchAll(ASSIGNMENT)].at(-1) ?? [];
    const owner = SETTING.test(name) ? name : resource;
    if (name === '' || owner === undefined || text.startsWith('-')) return [];
    return { at, scope: scopeOf(owner), isEdit: true, version: /^\d/.test(value) ? value : undefined };
  });
}

export const declaresVersion = (line: Excerpt): boolean => editsIn([line]).length > 0 || RESOURCE.test(line.text);

function requestManifest(outline: Outline, { text, at }: Excerpt): void {
  const file = MANIFEST.exec(text.slice(0, 500))?.[0];
  if (file !== undefined) requestUpgrade(outline, { at, scope: 'cluster', isEdit: true, file });
}

export function readVersionEdits(outline: Outline, { lines }: Block): void {
  const { session } = outline;
  const edits = editsIn(lines);
  if (isHosted(session.inventory)) return edits.forEach((edit) => requestUpgrade(outline, edit));
  for (const line of lines) if (/^\W*(?:vim?|nano|code|EDITOR\W*|sed -i|yq -i|git add) /.test(line.text)) requestManifest(outline, line);
  if (edits[0] && !lines.some(({ text }) => text.includes(KUBEADM_GROUP)))
    setAside(session, edits[0].at, 'description', {
      kinds: ['upgrade'],
      problem: { severity: 'warning', message: 'the upgrade that this version starts is not simulated' },
    });
}

const CHANGE = pattern('edit');
const VERSION_IN_WORDS = regexWith('i')`\b(?:kubernetes|k8s|cluster|${PROVIDER_NAMES}|control[- ]plane|node ?(?:group|pool)) version\b`;
const UPGRADE = /\b(?:upgrad(?:e|ing)|updat(?:e|ing)|roll(?:out)?)\b/i;
const PARTS = [
  ['control-plane', pattern('controlPlane')],
  ['nodes', /\b(?:node ?groups?|(?:node ?)?pools?|nodes?|workers?|data[- ]plane)\b|节点/i],
  ['cluster', pattern('cluster')],
] as const;
/** The text is about something beside the upgrade, or about other software. */
const OTHER_SUBJECT =
  /\b(?:pre|post|before|after|check\w*|verif\w+|valid\w+|monitor\w*|plan(?:ning)?|add-?ons?|autoscal\w+|charts?|kube-?config|kubectl|client|docs?|documentation|insights?|strateg\w+|settings?|polic\w+|config\w*)\b/i;

function requestInWords(outline: Outline, words: string, { at }: Sentence, isHeading = false): void {
  if (OTHER_SUBJECT.test(words.replace(/(?<=\S.{8})\b(?:before|after)\b.*/i, ''))) return;
  const parts = PARTS.filter(([, part]) => part.test(words)).map(([part]) => part);
  const scope = parts.includes('control-plane') && parts.includes('nodes') ? 'cluster' : parts[0];
  if (scope) requestUpgrade(outline, { at, scope, isEdit: false, isHeading, version: versionIn(words) });
}

const versionIn = (words: string): string | undefined => /(?:\bto|→|->|[=:]) ["']?v?(1\.\d+(?:\.\d+)?)\b/.exec(words)?.[1];

export function readUpgradeInWords(outline: Outline, sentence: Sentence, clauses: readonly Clause[], around: Surroundings): void {
  const { words, at } = sentence;
  if (around.kind === 'title' || around.kind === 'overview' || around.isRemark) return;
  if (!isHosted(outline.session.inventory)) {
    if (CHANGE.test(words)) requestManifest(outline, { text: words, at });
    return;
  }
  const isInstruction = words.search(CHANGE) === 0 || clauses.some(({ verb }) => verb?.action === 'upgrade');
  const setting = SETTING.exec(words)?.[0] ?? (isInstruction ? VERSION_IN_WORDS.exec(words)?.[0] : undefined);
  if (setting !== undefined && CHANGE.test(words))
    return requestUpgrade(outline, { at, scope: scopeOf(setting), isEdit: true, version: versionIn(words) });
  if (around.kind === 'heading' && (UPGRADE.test(words) || says(words, 'upgrade'))) return requestInWords(outline, words, sentence, true);
  for (const { verb, documents, text } of clauses) if (verb?.action === 'upgrade' && !documents) requestInWords(outline, text, sentence);
}
