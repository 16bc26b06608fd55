namespace GitOpsKafka.TestCluster;

/// <summary>
/// Builds the command-line arguments of the servers of a <see cref="ControlPlane"/>. All members are pure.
/// </summary>
internal static class ControlPlaneArguments
{
    /// <summary>The flag that disables fsync. etcd supports it from version 3.4.</summary>
    public const string NoFsync = "--unsafe-no-fsync";

    /// <summary>Makes every namespace without a label of its own enforce the restricted Pod Security Standard.</summary>
    public const string AdmissionConfiguration = """
        apiVersion: apiserver.config.k8s.io/v1
        kind: AdmissionConfiguration
        plugins:
          - name: PodSecurity
            configuration:
              apiVersion: pod-security.admission.config.k8s.io/v1
              kind: PodSecurityConfiguration
              defaults: {enforce: restricted, enforce-version: latest}

        """;

    // Endpoints must not be loopback addresses, and without pods nothing needs the endpoints of the "kubernetes"
    // Service.
    private static readonly string[] LoopbackOnlyFlags =
    [
        "--bind-address=127.0.0.1",
        "--advertise-address=127.0.0.1",
        "--endpoint-reconciler-type=none",
    ];
    private static readonly string[] PodReachableFlags =
    [
        "--bind-address=0.0.0.0",
        "--advertise-address=10.245.0.1",
        "--kubelet-preferred-address-types=InternalIP",
    ];

    // Without nodes, a cloud provider or certificate signing requests, these controllers would only poll.
    private static readonly string[] ControllerFlagsWithoutNodes =
    [
        "--controllers=*,-nodeipam,-nodelifecycle,-route,-service,-cloud-node-lifecycle,-attachdetach,-csrsigning,-csrapproving,-csrcleaner",
    ];

    // A node counts as lost after 16 s without a heartbeat instead of 40 s, because these kubelets report every 3 s.
    private static readonly string[] ControllerFlagsWithNodes =
    [
        "--controllers=*,-nodeipam,-route,-service,-cloud-node-lifecycle,-csrsigning,-csrapproving,-csrcleaner",
        "--node-monitor-grace-period=16s",
        "--node-monitor-period=1s",
    ];

    public static string[] Etcd(
        TempFolder folder,
        LoopbackPort etcdPort,
        LoopbackPort etcdPeerPort,
        bool supportsNoFsync
    ) =>
        [
            $"--data-dir={folder.File("etcd")}",
            $"--listen-client-urls=http://{etcdPort.Address}",
            $"--advertise-client-urls=http://{etcdPort.Address}",
            $"--listen-peer-urls=http://{etcdPeerPort.Address}",
            $"--initial-advertise-peer-urls=http://{etcdPeerPort.Address}",
            $"--initial-cluster=default=http://{etcdPeerPort.Address}",
            .. supportsNoFsync ? [NoFsync] : Array.Empty<string>(),
        ];

    public static string[] ApiServer(
        TempFolder folder,
        LoopbackPort etcdPort,
        LoopbackPort apiPort,
        bool hasNodes,
        bool isAudited
    ) =>
        [
            $"--etcd-servers=http://{etcdPort.Address}",
            $"--secure-port={apiPort}",
            .. hasNodes ? PodReachableFlags : LoopbackOnlyFlags,
            .. isAudited ? AuditFlags(folder) : [],
            $"--cert-dir={folder.File("pki")}",
            $"--tls-cert-file={folder.File("apiserver.crt")}",
            $"--tls-private-key-file={folder.File("apiserver.key")}",
            $"--token-auth-file={folder.File("tokens.csv")}",
            "--authorization-mode=RBAC",
            // As on OpenShift, changing the owner of an object requires the permission to delete that object.
            "--enable-admission-plugins=OwnerReferencesPermissionEnforcement",
            $"--admission-control-config-file={folder.File("admission.yaml")}",
            "--allow-privileged",
            $"--service-account-key-file={folder.File("service-accounts.pub")}",
            $"--service-account-signing-key-file={folder.File("service-accounts.key")}",
            "--service-account-issuer=https://kubernetes.default.svc",
            "--service-cluster-ip-range=10.96.0.0/16",
        ];

    /// <summary>Returns the flags that enable the audit log. Its readers do not follow a rotation at 100 MB.</summary>
    private static string[] AuditFlags(TempFolder folder) =>
        [
            $"--audit-policy-file={folder.File("audit-policy.yaml")}",
            $"--audit-log-path={folder.File("audit.log")}",
            "--audit-log-maxsize=10000",
        ];

    /// <summary>Returns the arguments of kube-controller-manager.</summary>
    public static string[] Controllers(
        TempFolder folder,
        LoopbackPort controllersPort,
        string kubeconfigPath,
        bool hasNodes
    ) =>
        [
            $"--kubeconfig={kubeconfigPath}",
            "--leader-elect=false",
            "--bind-address=127.0.0.1",
            $"--secure-port={controllersPort}",
            // Without a certificate, it would generate two RSA keys for a port that no test uses.
            $"--tls-cert-file={folder.File("apiserver.crt")}",
            $"--tls-private-key-file={folder.File("apiserver.key")}",
            $"--service-account-private-key-file={folder.File("service-accounts.key")}",
            $"--root-ca-file={folder.File("ca.crt")}",
            "--use-service-account-credentials=false",
            "--enable-hostpath-provisioner",
            .. hasNodes ? ControllerFlagsWithNodes : ControllerFlagsWithoutNodes,
            "--kube-api-qps=500",
            "--kube-api-burst=1000",
        ];
}
