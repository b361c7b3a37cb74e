/** Italian. `languages.ts` explains the notation. */
export const it = `one at a time: uno alla volta, una alla volta; nodes: nodi; node: nodo; machine: macchina
  each: ogni; all: tutti i; other: altri; first: primo; on: nel, nei, sul, sui, su; of: del; the: il, la; so that: per
  upgrade: aggiorn*; repeat: ripetere, ripeti; rollback: risoluzione dei problemi
  reboot: riavviare, riavviate, riavvia; shut down: spegnere, spegni; drain: drenare; restarting: riavvi*; stopping: spegn*; draining: drena*`;
