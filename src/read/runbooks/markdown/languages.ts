/** The words for nodes, their pace and a rollback in languages other than English and Chinese. docs/markdown-and-tables.md lists the languages. */

/** Whole words, and words of scripts that need no spaces around them. */
const words = (spaced: string, unspaced = ''): RegExp =>
  new RegExp(String.raw`(?<![\p{L}\d_-])(?:${spaced})(?![\p{L}\d_-])${unspaced && `|${unspaced}`}`, 'giu');

const TRANSLATIONS: readonly (readonly [RegExp, string])[] = [
  [
    words(
      String.raw`un[oa]? (?:a|por|alla) (?:un[oa]|la vez|volta)|um (?:por|de cada) vez|um (?:a|por) um|un (?:par|à) un|un à la fois|nacheinander|по (?:одно(?:му|й)|очереди)|поочер[её]дно`,
      '[1一]台ずつ|한 ?대씩|하나씩|순차적으로',
    ),
    'one at a time',
  ],
  [
    words(String.raw`plano de controle?|plan de contrôle|control[- ]?plane-knoten|управляющ\p{L}+`, 'コントロールプレーン|컨트롤 ?플레인'),
    'control plane',
  ],
  [words('maestros|mestres|maîtres|мастера|мастеров|мастерах'), 'masters'],
  [words(String.raw`maestro|mestre|maître|master-knoten|мастер(?:е|-нод\p{L}*)?`, 'マスター|마스터'), 'master'],
  [words('trabajadores|trabalhadores|worker-knoten|воркеры|воркеров|воркерах|рабочи[ех]'), 'workers'],
  [
    words(
      String.raw`trabajador|trabalhador|(?<=(?:nodos?|nós?) )de traba(?:jo|lho)|воркер(?:е|а|-нод\p{L}*)?|рабоч\p{L}+`,
      'ワーカー|워커',
    ),
    'worker',
  ],
  [words('nodos|nodi|nós|n(?:oe|œ)uds|узл(?:ы|ов|ах)|нод(?:ы|ах)?'), 'nodes'],
  [words('nodo|nó|n(?:oe|œ)ud|knoten|узел|узл[еа]|нод[аеу]', 'ノード|노드'), 'node'],
  [words(String.raw`cada|chaque|jede[mnr]?|ogni|кажд\p{L}+|각`), 'each'],
  [words('tod[oa]s (?:l?[oa]s)|tous les|tutti i|allen?|вс(?:е|ех)', 'すべての|全ての|모든'), 'all'],
  [words('dem[aá]i?s|otros|outros|autres|weiteren|anderen|altri|остальны[ех]', '残りの|나머지'), 'other'],
  [words('primer|primeiro|premier|ersten?|primo|перв(?:ый|ом|ой|ую)', '最初の|첫 ?번째'), 'first'],
  [
    words(
      String.raw`act?uali[zs]\p{L}+|atualiz\p{L}+|mise à (?:jour|niveau)|aktualisier\p{L}+|aggiorn\p{L}+|обнов\p{L}+`,
      'アップグレード|업그레이드',
    ),
    'upgrade',
  ],
  [words('repet(?:ir|e)|repit[ae]|répét(?:er|ez)|wiederhol(?:en|e)|ripet(?:ere|i)|повтор(?:ить|ите|яем)'), 'repeat'],
  [
    words(
      'retour (?:en )?arrière|dépannage|(?:solución|resolución|solução|resolução) de problemas|reversión|reversão|fehlerbehebung|risoluzione dei problemi|откат',
      'ロールバック|切り戻し|トラブルシューティング|롤백|트러블슈팅|문제 해결',
    ),
    'rollback',
  ],
];
/** Other English words for the roles. */
const SYNONYMS: readonly (readonly [RegExp, string])[] = [
  [/\b(?:non[- ](?:control[- ]plane|master)|data[- ]plane|compute(?= nodes?\b))\b/gi, 'worker'],
  [/(?<![\w-])(?:CP(?![\w-]| ?#?\d)|[cC]ontroller(?= [nN]odes?\b))/g, 'control plane'],
  [/(?<=\b(?:on|for) )the (?:rest|others)(?=\W*$)/gi, 'the other nodes'],
  [/\bCPs\b/g, 'control plane nodes'],
  [/\b(?:secondary|subsequent)(?= (?:control|master|server))/gi, 'other'],
];
const ROLE = '(?:master|worker|control plane)';
const NODE_OF_ROLE = new RegExp(`node(s?) (?:del? |du )?(${ROLE})s?`, 'gi');
/** "On the", where a role or a node follows. */
const PREPOSITION = words(
  String.raw`(?:en|em|nos|no(?= +node )|sur|auf|nel|nei|sul?|sui|на)(?: (?:el|los|les?|de[mnr]))?(?= +(?:(?:each|all|other|first) +)?(?:nodes? +${ROLE}|${ROLE}))`,
);

/** Replaces the words that say which nodes are meant. All others stay. */
export function inEnglish(text: string): string {
  const translated = TRANSLATIONS.reduce((rest, [pattern, english]) => rest.replaceAll(pattern, ` ${english} `), text).replaceAll(
    / +/g,
    ' ',
  );
  const placed = SYNONYMS.reduce((rest, [pattern, role]) => rest.replaceAll(pattern, role), translated.replaceAll(PREPOSITION, 'on'));
  if (translated === text) return placed;
  return placed
    .replaceAll(NODE_OF_ROLE, '$2 node$1')
    .replaceAll(/\b(masters|workers) nodes?/g, '$1')
    .trim();
}
