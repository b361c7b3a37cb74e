public: vineethvijay/prox-k8s-lab
mistakes:
  - name: failed_when on the drain
    kind: failure-ignored
    after: 25
    replace: |2
            failed_when: false
    lines: [21-26]
