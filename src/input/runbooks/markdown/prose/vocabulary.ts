/** The verbs, objects and conditions of instructions, and what tells them from statements. Their words are in `../words/`. */
import { balancerOnlyServices } from '../../../../kubernetes/balancers/vendors.js';
import { lazyRegexWith } from '../../../../model/regex.js';
import { agentUnits, serverUnits } from '../../../../kubernetes/platforms/names.js';
import { en } from '../words/en.js';
import { type Concept, pattern, says, sourceIn, sourceOf } from '../words/words.js';
import { zh } from '../words/zh.js';
import type { GateName } from '../../../../model/step-document.js';

export interface Verb {
  readonly action: string;
  readonly words: RegExp;
  /** Matches commands that carry it out. */
  readonly command: RegExp;
}

const COMMANDS: Readonly<Partial<Record<Concept, RegExp>>> = {
  uncordon: /uncordon/,
  cordon: /\bcordon|drain/,
  drain: /drain/,
  evict: /drain|evict|delete/,
  reboot: /reboot|shutdown|poweroff|init 6|power (?:cycle|reset)/,
  restart: /restart|systemctl start|reboot|shutdown|delete pod|\bmv |kill|crictl/,
  shutdown: /shutdown|power ?off|halt|stop|init 0/,
  start: /start|power ?on/,
  stop: /stop|\bmv |kill|scale|shutdown|cordon|power ?off|halt|deallocate/,
  patch: /\w/,
  upgrade: /upgrade|install|update|apply|curl/,
  backup: /snapshot|backup/,
  wait: /\b(?:wait|sleep|until|while)\b/,
  check: /\b(?:wait|until)\b/,
  notify: /./,
  other: /^(?!.*\bget\b).*\w/m,
};

export const VERBS: readonly Verb[] = (Object.keys(COMMANDS) as Concept[]).map((action) => ({
  action,
  words: new RegExp(String.raw`(?<![\w/-])(?:${sourceIn(en[action])})(?![\w-])|${sourceIn(zh[action])}`, 'i'),
  command: COMMANDS[action]!,
}));

export const componentPattern = lazyRegexWith(
  'gi',
)`\b(?:kubelet|containerd|container runtime|docker|cri-o|${() => [...serverUnits(), ...agentUnits()]}|${balancerOnlyServices}|etcd|kube-proxy|(?:kube-)?(?:api[- ]?server|scheduler|controller-manager))\b`;
export const namesSoftware = (text: string): boolean => says(text, 'software') || text.search(componentPattern()) >= 0;

const FILLER = new RegExp(pattern('filler'), 'gi');
export const isFiller = (text: string): boolean => !/[\p{L}\p{N}]/u.test(text.replaceAll(FILLER, ''));

/** A disruption in any grammatical form. */
export const DISRUPTION = pattern('rebooting', 'restarting', 'stopping', 'draining');
export const PROHIBITION = pattern('prohibition');

const NUMBERING = new RegExp(
  String.raw`^[^\p{L}\d]*(?:(?:${sourceOf('stepNumber')}|phase ?)\d[\d.]*|\d[\d.]*(?=[\s)、]|\p{Script=Han})|(?:${sourceIn(zh.numbers)})+、)?[^\p{L}\d]*`,
  'iu',
);
export const withoutNumber = (text: string): string => text.replace(NUMBERING, '');
export const isTitled = (title: string, ...concepts: Concept[]): boolean => says(withoutNumber(title), ...concepts);
export const isRollback = (title: string): boolean => isTitled(title, 'rollback', 'troubleshooting', 'failure');

const STATE = new RegExp(sourceOf('healthy', 'running', 'state'), 'gi');
const SUBJECTS = [
  [/etcd/i, 'etcd-healthy'],
  [/api[- ]?server|readyz/i, 'apiserver-ready'],
  [pattern('balancer'), 'lb-member-up'],
  [/\b(?:pods?|workloads?)\b/i, 'pods-ready'],
  [/\b(?:ssh|ping)\b/i, 'host-up'],
] as const;

/** The gates that a condition states. Node names must be replaced or removed first. */
export function gatesIn(text: string): GateName[] {
  const gates = text
    .replace(pattern('nextStep'), '')
    .split(/[,;，；、\n且]|\band\b/i)
    .flatMap((part): GateName | GateName[] => {
      const positive = part.replace(/\bnot ?ready\b/i, '');
      if (says(positive, 'not')) return [];
      if (positive !== part) return 'node-not-ready';
      if (!says(part, 'healthy', 'running')) return [];
      const subject = SUBJECTS.find(([pattern]) => pattern.test(part));
      return subject?.[1] ?? (isFiller(part.replaceAll(STATE, '')) ? (says(part, 'healthy') ? 'node-ready' : 'host-up') : []);
    });
  return [...new Set(gates)].filter((gate) => gate !== 'host-up' || !gates.includes('node-ready'));
}

/** Verbs that start an instruction, whether or not it changes the cluster. */
const IMPERATIVE = new RegExp(
  String.raw`^\W*(?:(?:then|now|first|next|finally|please|always|also|just|simply|again|and|[a-z]+ly),? )*(?!restart counts?\b)(?:re-?)?(?:${sourceIn(en.imperative).replaceAll(String.raw`\b`, '')})(?![\w-])`,
  'i',
);
const SUBORDINATE =
  /^\W*(?:if|when|whenever|once|after|before|while|until|unless|since|because|as|for|on|in|to|with|from|during|at)\b[^,]*,?/i;
const RELATIVE = /\b(?:that|which|if|when|once|until|after|before|while|unless|so|because|as|where|whether|to)\b.*|[(:].*/i;

export const isImperative = (words: string): boolean =>
  IMPERATIVE.test(words) && !says(words.replace(IMPERATIVE, '').split(' ', 2).join(' '), 'finite', 'thirdPerson');

/** Whether a main clause has a subject other than the reader, and so says what happens rather than what to do. */
export function isStatement(words: string): boolean {
  const main = words.replace(SUBORDINATE, '');
  if (/\b(?:which|that) \w+s +⌘/i.test(words) || (/\b(?:the|an?)(?: \w+)? +⌘/i.test(words) && !isImperative(main))) return true;
  if (isImperative(main) || /^\W*(?:you|we|i|let['’]s)\b/i.test(main)) return false;
  return says(main.replace(RELATIVE, ''), 'finite', 'thirdPerson') || /^[^\p{L}⌘]*(?:the|an?|this|these|it|they|there)\b/iu.test(main);
}
