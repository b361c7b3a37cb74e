/** Portuguese. `languages.ts` explains the notation. */
export const pt = `one at a time: um por vez, um de cada vez, um a um, um por um
  control plane: plano de controle; masters: mestres; master: mestre; workers: trabalhadores; worker: trabalhador
  worker nodes: nós de trabalho; worker node: nó de trabalho; nodes: nós; node: nó; machine: servidor, máquina
  each: cada; all: todos os, todas as; other: demais, outros; first: primeiro; on: em, nos, no; of: de; the: o, a, este, esse; so that: para
  upgrade: atualiz*; repeat: repetir, repete, repita; rollback: reversão, solução de problemas, resolução de problemas
  reboot: reiniciar, reinicie; shut down: desligar, desligue; drain: drenar, drene; restarting: reinici*; stopping: deslig*; draining: drena*`;
