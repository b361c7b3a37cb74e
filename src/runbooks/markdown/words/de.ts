/** German. `languages.ts` explains the notation. */
export const de = `one at a time: nacheinander
  control plane: control plane knoten; master: master knoten; workers: worker knoten; node: knoten
  each: jede, jedem, jeden, jeder; all: alle, allen; other: weiteren, anderen; first: erste, ersten; on: auf; the: dem, den, der, die, das
  upgrade: aktualisier*; repeat: wiederholen, wiederhole; rollback: fehlerbehebung; reboot: neu starten; shut down: herunterfahren
  restarting: neu start*, neu gestartet, neu zu starten; stopping: herunterfahr*, heruntergefahren`;
