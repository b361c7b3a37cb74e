/** Japanese. `languages.ts` explains the notation. */
export const ja = `one at a time: 1台ずつ, 一台ずつ; control plane: コントロールプレーン; master: マスター; worker: ワーカー; node: ノード
  machine: サーバー, サーバ; all: すべての, 全ての; other: 残りの; first: 最初の; the: を, してください, します, する
  upgrade: アップグレード; rollback: ロールバック, 切り戻し, トラブルシューティング
  reboot: 再起動; shut down: シャットダウン; drain: ドレイン; restarting: 再起動; stopping: シャットダウン; draining: ドレイン`;
