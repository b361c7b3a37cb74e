/** The languages of which only the commonest phrases are read. `languages.ts` explains the notation. */

/** German */
export const de = `one at a time: nacheinander
  control plane: control plane knoten; master: master knoten; workers: worker knoten; node: knoten
  each: jede, jedem, jeden, jeder; all: alle, allen; other: weiteren, anderen; first: erste, ersten; on: auf; the: dem, den, der, die, das
  upgrade: aktualisier*; repeat: wiederholen, wiederhole; rollback: fehlerbehebung; reboot: neu starten; shut down: herunterfahren
  restarting: neu start*, neu gestartet, neu zu starten; stopping: herunterfahr*, heruntergefahren`;

/** Spanish */
export const es = `one at a time: uno a uno, una a una, uno por uno, una por una, uno a la vez, una a la vez
  control plane: plano de control; masters: maestros; master: maestro; workers: trabajadores; worker: trabajador
  worker nodes: nodos de trabajo; worker node: nodo de trabajo; nodes: nodos; node: nodo; machine: servidor, máquina
  each: cada; all: todos los, todas las; other: demás, demas, otros; first: primer; on: en; of: del, de; the: el, los, la, este; so that: para
  upgrade: actualiz*; repeat: repetir, repite, repita; rollback: reversión, solución de problemas, resolución de problemas
  reboot: reiniciar, reinicia, reinicie, reiniciamos; drain: drenar, drena, drene
  restarting: reinici*; stopping: apaga*, apagu*; draining: drena*, drene*`;

/** French */
export const fr = `one at a time: un par un, un à un, un à la fois
  control plane: plan de contrôle; masters: maîtres; master: maître; nodes: nœuds, noeuds; node: nœud, noeud; machine: hôte, serveur
  each: chaque; all: tous les; other: autres; first: premier; on: sur; of: du, de; the: les, le, la, ce, l', l’; so that: pour
  upgrade: mise à jour, mise à niveau; repeat: répéter, répétez; rollback: retour arrière, retour en arrière, dépannage
  reboot: redémarrer, redémarrez, redémarre; shut down: éteindre, éteignez; drain: drainer, drainez
  restarting: redémarr*; stopping: étein*, éteig*; draining: drainer, drainez`;

/** Italian */
export const it = `one at a time: uno alla volta, una alla volta; nodes: nodi; node: nodo; machine: macchina
  each: ogni; all: tutti i; other: altri; first: primo; on: nel, nei, sul, sui, su; of: del; the: il, la; so that: per
  upgrade: aggiorn*; repeat: ripetere, ripeti; rollback: risoluzione dei problemi
  reboot: riavviare, riavviate, riavvia; shut down: spegnere, spegni; drain: drenare; restarting: riavvi*; stopping: spegn*; draining: drena*`;

/** Japanese */
export const ja = `one at a time: 1台ずつ, 一台ずつ; control plane: コントロールプレーン; master: マスター; worker: ワーカー; node: ノード
  machine: サーバー, サーバ; all: すべての, 全ての; other: 残りの; first: 最初の; the: を, してください, します, する
  upgrade: アップグレード; rollback: ロールバック, 切り戻し, トラブルシューティング
  reboot: 再起動; shut down: シャットダウン; drain: ドレイン; restarting: 再起動; stopping: シャットダウン; draining: ドレイン`;

/** Korean */
export const ko = `one at a time: 한 대씩, 하나씩, 순차적으로; control plane: 컨트롤 플레인; master: 마스터; worker: 워커; node: 노드; machine: 서버
  each: 각; all: 모든; other: 나머지; first: 첫 번째; the: 을, 를, 한다, 합니다, 하세요
  upgrade: 업그레이드; rollback: 롤백, 트러블슈팅, 문제 해결; reboot: 재부팅; restarting: 재부팅, 재시작; draining: 드레인`;

/** Portuguese */
export const pt = `one at a time: um por vez, um de cada vez, um a um, um por um
  control plane: plano de controle; masters: mestres; master: mestre; workers: trabalhadores; worker: trabalhador
  worker nodes: nós de trabalho; worker node: nó de trabalho; nodes: nós; node: nó; machine: servidor, máquina
  each: cada; all: todos os, todas as; other: demais, outros; first: primeiro; on: em, nos, no; of: de; the: o, a, este, esse; so that: para
  upgrade: atualiz*; repeat: repetir, repete, repita; rollback: reversão, solução de problemas, resolução de problemas
  reboot: reiniciar, reinicie; shut down: desligar, desligue; drain: drenar, drene; restarting: reinici*; stopping: deslig*; draining: drena*`;

/** Russian */
export const ru = `one at a time: по одному, по одной, по очереди, поочередно, поочерёдно
  control plane: управляющ*; masters: мастера, мастеров, мастерах; master: мастер-нод*, мастере, мастер
  workers: воркеры, воркеров, воркерах, рабочие, рабочих; worker: воркер-нод*, воркере, воркера, воркер, рабоч*
  nodes: узлы, узлов, узлах, ноды, нодах, нод; node: узел, узле, узла, нода, ноде, ноду; machine: сервер
  each: кажд*; all: все, всех; other: остальные, остальных; first: первый, первом, первой, первую; on: на; so that: чтобы
  upgrade: обнов*; repeat: повторить, повторите, повторяем; rollback: откат
  reboot: перезагрузи*; shut down: выключи*; restarting: перезагру*, перезапус*; stopping: выключ*`;
