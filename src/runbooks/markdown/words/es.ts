/** Spanish. `languages.ts` explains the notation. */
export const es = `one at a time: uno a uno, una a una, uno por uno, una por una, uno a la vez, una a la vez
  control plane: plano de control; masters: maestros; master: maestro; workers: trabajadores; worker: trabajador
  worker nodes: nodos de trabajo; worker node: nodo de trabajo; nodes: nodos; node: nodo; machine: servidor, máquina
  each: cada; all: todos los, todas las; other: demás, demas, otros; first: primer; on: en; of: del, de; the: el, los, la, este; so that: para
  upgrade: actualiz*; repeat: repetir, repite, repita; rollback: reversión, solución de problemas, resolución de problemas
  reboot: reiniciar, reinicia, reinicie, reiniciamos; drain: drenar, drena, drene
  restarting: reinici*; stopping: apaga*, apagu*; draining: drena*, drene*`;
