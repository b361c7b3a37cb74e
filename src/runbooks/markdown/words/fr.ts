/** French. `languages.ts` explains the notation. */
export const fr = `one at a time: un par un, un à un, un à la fois
  control plane: plan de contrôle; masters: maîtres; master: maître; nodes: nœuds, noeuds; node: nœud, noeud; machine: hôte, serveur
  each: chaque; all: tous les; other: autres; first: premier; on: sur; of: du, de; the: les, le, la, ce, l', l’; so that: pour
  upgrade: mise à jour, mise à niveau; repeat: répéter, répétez; rollback: retour arrière, retour en arrière, dépannage
  reboot: redémarrer, redémarrez, redémarre; shut down: éteindre, éteignez; drain: drainer, drainez
  restarting: redémarr*; stopping: étein*, éteig*; draining: drainer, drainez`;
