namespace GitOpsKafka.Clients.Hosting;

/// <summary>
/// The options that several processes or commands have. Each is defined once, so that it has the same name and help
/// text everywhere.
/// </summary>
public static class SharedSwitches
{
    public static Switch Repository { get; } =
        new(
            "--repository",
            "Git:Url",
            "The Git repository to track: a local path, or a file://, https://, ssh:// or user@host:path URL. "
                + "Required unless Reconciler:GitSourcesOnly is true.",
            "URL"
        );

    public static Switch Branch { get; } =
        new(
            "--branch",
            "Git:Branch",
            "The branch to track. Defaults to the default branch of the repository.",
            "BRANCH"
        );

    public static Switch Tag { get; } = new("--tag", "Git:Tag", "The Git tag to track. Overrides --branch.", "TAG");

    public static Switch Semver { get; } =
        new(
            "--semver",
            "Git:Semver",
            "Track the highest Git tag in this semantic version range, such as 1.x. Overrides --tag and --branch.",
            "RANGE"
        );

    public static Switch Commit { get; } =
        new(
            "--commit",
            "Git:Commit",
            "The full SHA of the commit to apply, for example to roll back. Overrides --semver, --tag and --branch.",
            "SHA"
        );

    public static Switch Path { get; } =
        new(
            "--path",
            "Git:Path",
            "The directory in the repository that contains the manifests. Defaults to the root.",
            "DIR"
        );

    public static Switch Source { get; } =
        new(
            "--source",
            "Git:Name",
            "The name of the source. Only resources that were applied under this name are pruned.",
            "NAME"
        );

    public static Switch DefaultNamespace { get; } =
        new(
            "--default-namespace",
            "Git:DefaultNamespace",
            "The namespace for manifests that do not specify one.",
            "NAMESPACE"
        );

    public static Switch PollInterval { get; } =
        new(
            "--poll-interval",
            "Git:PollInterval",
            "The interval at which to check the repository for new commits.",
            "DURATION"
        );

    public static Switch TokenFile { get; } =
        new("--token-file", "Git:TokenFile", "Path to the access token for a private HTTPS repository.", "FILE");

    public static Switch CaFile { get; } =
        new("--ca-file", "Git:CaFile", "Path to the PEM-encoded CA certificates of the Git server.", "FILE");

    public static Switch SshKeyFile { get; } =
        new("--ssh-key-file", "Git:SshKeyFile", "Path to the SSH private key for the Git server.", "FILE");

    public static Switch KnownHostsFile { get; } =
        new(
            "--known-hosts-file",
            "Git:KnownHostsFile",
            "Path to the SSH host keys of the Git server, in the output format of ssh-keyscan.",
            "FILE"
        );

    public static Switch HookSecretFile { get; } =
        new(
            "--hook-secret-file",
            "Hooks:SecretFile",
            "Path to the secret that authenticates push webhooks at POST /hooks/generic. "
                + "If not set, push webhooks are disabled.",
            "FILE"
        );

    public static Switch HelmValuesFiles { get; } =
        new("--helm-values-files", "Git:Helm:ValuesFiles", "A comma-separated list of Helm values files.", "FILES");

    public static Switch HelmValues { get; } =
        new(
            "--helm-values",
            "Git:Helm:Values",
            "Inline Helm values as a YAML or JSON object. They override the values files.",
            "YAML"
        );

    public static Switch HelmReleaseName { get; } =
        new(
            "--helm-release-name",
            "Git:Helm:ReleaseName",
            "The name of the Helm release. Defaults to the name of the chart.",
            "NAME"
        );

    public static Switch HelmNamespace { get; } =
        new(
            "--helm-namespace",
            "Git:Helm:Namespace",
            "The namespace of the Helm release. Defaults to the namespace for manifests that do not specify one.",
            "NAMESPACE"
        );

    public static Switch Prune { get; } =
        new("--prune", "Reconciler:Prune", "Delete the resources that were removed from the source.", ValueName: null);

    public static Switch BootstrapServers { get; } =
        new(
            "--bootstrap-servers",
            "Bus:BootstrapServers",
            "The bootstrap servers of a Kafka cluster. Pass those of the cluster that has the event topic.",
            "HOST:PORT"
        );

    public static Switch Topic { get; } = new("--topic", "Bus:Topic", "The name of the event topic.", "TOPIC");

    public static Switch SpoolDirectory { get; } =
        new(
            "--spool-directory",
            "Bus:SpoolDirectory",
            "The durable directory that buffers events while Kafka is unavailable.",
            "DIR"
        );

    public static Switch SettingsDirectory { get; } =
        new(
            "--settings-directory",
            ProcessSettings.DirectoryKey,
            "A directory with one file per configuration key, such as a mounted Secret with the key "
                + "Bus__Kafka__sasl.password.",
            "DIR"
        );

    public static Switch Kubeconfig { get; } =
        new(
            "--kubeconfig",
            "Kubernetes:Kubeconfig",
            "Path to the kubeconfig file. Defaults to $KUBECONFIG, then ~/.kube/config, then the service account of "
                + "the pod.",
            "FILE"
        );

    public static Switch Context { get; } =
        new(
            "--context",
            "Kubernetes:Context",
            "The name of the kubeconfig context to use. Defaults to the current context.",
            "NAME"
        );

    public static Switch Namespace { get; } =
        new(
            "--namespace",
            "Kubernetes:Namespace",
            "Manage only this namespace, or these comma-separated namespaces. Defaults to all namespaces.",
            "NAMESPACE"
        );
}
