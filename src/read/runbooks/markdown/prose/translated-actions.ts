/** Reboots, shutdowns and drains of a node in languages other than English and Chinese. docs/markdown-and-tables.md lists them. */
import type { Kind } from '../disruptions.js';

const NODE = String.raw`(?:node|nodo|n[oó]|n(?:œ|oe)ud|knoten|host|hôte|server|servidor|serveur|máquina|machine|macchina|vm|worker|master|узел|ноду|сервер|ノード|サーバー?|노드|서버)`;
const ARTICLE = String.raw`(?:(?:el|la|o|a|le|il|den|die|das|este|esse|ce) |l['’])?`;
const ANY_ARTICLE = String.raw`(?:[\p{L}'’]{1,5} ?){0,2}`;

interface Action {
  readonly kind: Kind;
  readonly english: string;
  /** The forms of the verb that give an instruction, before its object and after it. */
  readonly before: string;
  readonly after: string;
  /** The stems of all its forms. */
  readonly stems: string;
}

const ACTIONS: readonly Action[] = [
  {
    kind: 'reboot',
    english: 'reboot',
    before: 'reinici(?:ar|a|e|amos)|redémarre[rz]?|riavvia(?:re|te)?|перезагрузи(?:те|ть|м)?',
    after: ' neu ?starten|を再起動(?:する|します|してください)?|[을를]? ?재부팅(?:한다|합니다|하세요)?',
    stems: 'reinici|redémarr|riavvi|neu ?(?:ge|zu )?start|пере(?:загру|запус)|再起動|재부팅|재시작',
  },
  {
    kind: 'shutdown',
    english: 'shut down',
    before: 'desligar|desligue|éteindre|éteignez|spegnere|spegni|выключи(?:те|ть|м)?',
    after: ' herunterfahren|をシャットダウン(?:する|します|してください)?',
    stems: 'apag[au]|deslig|étei[gn]|spegn|herunter(?:ge)?fahr|выключ|シャットダウン',
  },
  {
    kind: 'drain',
    english: 'drain',
    before: 'dren(?:ar|a|e|are)|draine[rz]',
    after: 'をドレイン(?:する|します|してください)?',
    stems: 'dren[ae]|draine[rz]|ドレイン|드레인',
  },
];

const PURPOSE = String.raw`(?:,? (?:para|pour|per|чтобы) [^,;]*)?`;
const PATTERNS = ACTIONS.map(({ before, after, stems, ...action }) => ({
  ...action,
  instruction: new RegExp(`^(?:(?:${before}) ${ARTICLE}${NODE}${PURPOSE}|${ARTICLE}${NODE}(?:${after}))\\s*([.:。：]?)$`, 'iu'),
  anyForm: new RegExp(`(?<![a-z])(?:${stems})`, 'iu'),
  ofNode: new RegExp(
    String.raw`(?:${stems})\p{L}{0,8} ${ANY_ARTICLE}${NODE}(?:e?s|n)?(?!\p{L})|(?<![a-z])${NODE}\p{L}{0,2} ?(?:\p{L}{1,6} ){0,2}(?:${stems})`,
    'iu',
  ),
}));

/** The English for a sentence that does nothing but ask for one of these actions on "the node". Any other sentence stays as it is. */
export function translateAction(words: string): string {
  const action = words.length < 200 ? PATTERNS.find(({ instruction }) => instruction.test(words)) : undefined;
  return action ? words.replace(action.instruction, `${action.english} the node$1`) : words;
}

/** These languages have one word for a reboot and the restart of a service, so its object decides. */
export const kindsInOtherLanguages = (words: string): Kind[] =>
  PATTERNS.filter(({ anyForm }) => anyForm.test(words)).map(({ kind, ofNode }) =>
    kind === 'reboot' && !ofNode.test(words) ? 'restart' : kind,
  );
