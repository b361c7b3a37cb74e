/** Recognizes the few commands on which a planted mistake rests. */
import { simpleCommands } from '../../../src/source/shell.js';
import type { Effect } from './steps.js';

const KUBECTL = String.raw`(?:^| )(?:\S*kube?_?ctl\S*|kube|oc|kc?) (?:\S+ )*?`;
const SERVICE = String.raw`(?:kubelet|containerd|crio|docker|k3s|rke2)`;

const PATTERNS: readonly [Effect, RegExp][] = [
  ['drain', new RegExp(`^(?!.* --(?:dry-run|help)).*?${KUBECTL}drain `, 'i')],
  ['uncordon', new RegExp(`${KUBECTL}uncordon(?: |$)`, 'i')],
  ['retire', /\bdelete (?:nodes?|no)\b|\bkubeadm reset\b|\btalosctl .*\b(?:upgrade|reset)\b/],
  ['outage', /^(?:\S*\/)?(?:reboot|shutdown -r|systemctl reboot|systemctl restart kubelet)(?:[ .]|$)/],
  ['work', new RegExp(`^(?:\\S*/)?(?:reboot|shutdown|poweroff|systemctl (?:reboot|poweroff|(?:restart|stop) ${SERVICE}))\\b`)],
  [
    'work',
    /^(?:apt|apt-get|dnf|yum|zypper) (?:.* )?(?:(?:dist-|full-)?upgrade\b|install .*\bkubelet)|^curl .*get\.k3s\.io|^do-release-upgrade/,
  ],
  ['change', /^kubeadm upgrade (?:apply|node)|^curl .*get\.rke2\.io|^snap refresh/],
  ['wait', new RegExp(`^(?:sleep|ping|nc) |${KUBECTL}(?:wait|rollout status) `, 'i')],
  ['pods', /\bget (?:pods?|po)\b|spec\.nodeName/],
  ['prompt', /^read(?: -\w+)*(?: -\w*p\b|$)/],
  ['unread', /^(?:source|\.) |^(?:(?:ba)?sh )?\S+\.(?:sh|py)(?: |$)|^ansible-playbook |unschedulable\W+(?:false|null)/],
];

const PRINTS = /^(?:echo|printf|cat|date|tee|_?(?:log|print)\w*|info|warn|warning|error|success|ok)$/;
/** Programs, and the usual names of functions, that run their arguments. */
const RUNS = /ssh|remote|(?:^|_)(?:run|exec|on)(?:_|$)|^(?:sudo|env|nohup|timeout|eval|bash|sh)$/i;

const ownEffects = (words: readonly string[]): Effect[] =>
  PATTERNS.filter(([, pattern]) => pattern.test(words.join(' '))).map(([effect]) => effect);

/** The effects of one call. An argument with blanks is text, unless the program runs it. */
export function effectsOfCall(words: readonly string[], input = ''): Effect[] {
  if (PRINTS.test(words[0])) return ['message'];
  const plain = words.map((word) => word.replaceAll(/\s/g, '_'));
  if (!RUNS.test(words[0])) return ownEffects(plain);
  const scripts = [...words.slice(1).filter((word) => /\s/.test(word)), input];
  return [...plain.flatMap((_, index) => ownEffects(plain.slice(index))), ...scripts.flatMap(effectsOfScript)];
}

export const effectsOfScript = (text: string): Effect[] =>
  simpleCommands(text)
    .flatMap(({ words, input }) => effectsOfCall(words, input))
    .filter((effect) => effect !== 'message');
