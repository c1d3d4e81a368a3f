# To see the result: kubectl logs -f --tail=-1 -l job-name=%1$s,batch.kubernetes.io/job-completion-index=0
apiVersion: batch/v1
kind: Job
metadata: { name: %1$s }
spec:
  completionMode: Indexed
  completions: %2$d
  parallelism: %2$d
  # Workers are not restarted. If one is lost, the others exit and the partial result is saved.
  backoffLimitPerIndex: 0
  template:
    metadata:
      labels: { app.kubernetes.io/name: etcd-bench }
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 90
      securityContext: { runAsNonRoot: true, fsGroup: 10001, seccompProfile: { type: RuntimeDefault } }
      affinity:
        podAntiAffinity:
          # Run one worker per node, and avoid nodes with etcd members (as labeled by Helm charts or kubeadm).
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              namespaceSelector: {}
              labelSelector:
                matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [etcd-bench, etcd] }]
            - topologyKey: kubernetes.io/hostname
              namespaceSelector: {}
              labelSelector: { matchLabels: { component: etcd } }
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app.kubernetes.io/name: etcd-bench } }
      containers:
        - name: worker
          image: %3$s
          imagePullPolicy: IfNotPresent
          args: [%4$s]
          env:
            - { name: ETCD_BENCH_WORKERS, value: "%2$d" }
            - name: JOB_UID
              valueFrom: { fieldRef: { fieldPath: "metadata.labels['batch.kubernetes.io/controller-uid']" } }
          resources:
            requests: { cpu: "%5$d", memory: 1Gi }
            limits: { cpu: "%5$d", memory: 1Gi }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts:%6$s
      volumes:%7$s
