using System.CommandLine;

namespace GitOpsKafka.Cli.Run;

/// <summary>The options of <c>run</c>.</summary>
internal sealed class RunOptions
{
    public Option<string> Repository { get; } =
        new("--repo")
        {
            Description = "The Git repository to track: a local path, or a file:// or https:// URL.",
            HelpName = "URL",
            Required = true,
        };

    public Option<string?> Branch { get; } =
        CommonOptions.Text(
            "--branch",
            "The branch to track. Defaults to the default branch of the repository.",
            "BRANCH"
        );

    public Option<string?> Path { get; } =
        CommonOptions.Text(
            "--path",
            "The directory in the repository that contains the manifests. Defaults to the root.",
            "FOLDER"
        );

    public Option<string?> DefaultNamespace { get; } =
        CommonOptions.Text("--default-namespace", "The namespace for manifests that do not specify one.", "NAMESPACE");

    public HelmFlags Helm { get; } = new("its root");

    public Option<string?> Name { get; } =
        CommonOptions.Text(
            "--name",
            "The name of the source. Only resources that were applied under this name are pruned. "
                + "Defaults to the repository name in the URL.",
            "NAME"
        );

    public Option<string?> PollInterval { get; } =
        CommonOptions.Text(
            "--poll-interval",
            "The interval at which to check the repository for new commits, such as 1m. Defaults to 15s.",
            "TIME"
        );

    public Option<string?> TokenFile { get; } =
        CommonOptions.Text(
            "--token-file",
            "Path to a file with the access token for a private HTTPS repository.",
            "FILE"
        );

    public Option<string?> CaFile { get; } =
        CommonOptions.Text("--ca-file", "Path to the PEM-encoded CA certificates of the Git server.", "FILE");

    public Option<string?> Bootstrap { get; } =
        CommonOptions.Text(
            "--bootstrap",
            "The bootstrap servers of the Kafka cluster that has the event topic. "
                + "Defaults to $GITOPSKAFKA_BOOTSTRAP, or else in-memory brokers.",
            "HOST:PORT"
        );

    public Option<string?> Topic { get; } =
        CommonOptions.Text("--topic", "The name of the event topic. Defaults to gitopskafka.changes.", "TOPIC");

    public Option<string?> Spool { get; } =
        CommonOptions.Text(
            "--spool",
            "The directory that buffers events while the brokers are unavailable. "
                + "Defaults to a directory in the user's local data directory.",
            "FOLDER"
        );

    public Option<string?> Kubeconfig { get; } =
        CommonOptions.Text(
            "--kubeconfig",
            "Path to the kubeconfig file. Defaults to $KUBECONFIG, then ~/.kube/config.",
            "FILE"
        );

    public Option<string?> Context { get; } =
        CommonOptions.Text("--context", "The name of the kubeconfig context to use.", "NAME");

    public Option<string?> Namespace { get; } =
        CommonOptions.Text("--namespace", "Manage only this namespace. Defaults to all namespaces.", "NAMESPACE", "-n");

    public Option<string[]> Kafka { get; } =
        new("--kafka")
        {
            Description =
                "The bootstrap servers of a managed cluster whose Service is not reachable from this "
                + "machine, as KafkaCluster/namespace/name=host:port. Can be repeated.",
            HelpName = "CLUSTER=HOST:PORT",
        };

    public Option<bool> NoPrune { get; } =
        CommonOptions.Flag("--no-prune", "Do not delete resources that were removed from the repository.");

    public Option<string?> Urls { get; } =
        CommonOptions.Text(
            "--urls",
            "The address that serves /healthz, /readyz, /metrics and the push webhook. "
                + "Defaults to a free port on localhost.",
            "URL"
        );

    public Option<string?> HookSecretFile { get; } =
        CommonOptions.Text(
            "--hook-secret-file",
            "Path to the secret that authenticates push webhooks at POST /hooks/generic. "
                + "If not set, push webhooks are disabled.",
            "FILE"
        );

    public Option<string?> WebhookCertificateFile { get; } =
        CommonOptions.Text(
            "--webhook-certificate-file",
            "Path to the PEM-encoded serving certificate of the admission webhook. "
                + "If not set, the webhook is disabled.",
            "FILE"
        );

    public Option<string?> WebhookKeyFile { get; } =
        CommonOptions.Text(
            "--webhook-key-file",
            "Path to the PEM-encoded private key of the admission webhook.",
            "FILE"
        );

    public Option<string?> WebhookListen { get; } =
        CommonOptions.Text(
            "--webhook-listen",
            "The address and port that the admission webhook listens on. Defaults to 0.0.0.0:9443.",
            "ADDRESS:PORT"
        );

    public void AddTo(Command command)
    {
        foreach (
            var option in new Option[]
            {
                Repository,
                Branch,
                Path,
                Name,
                PollInterval,
                TokenFile,
                CaFile,
                Bootstrap,
                Topic,
                Spool,
                Kubeconfig,
                Context,
                Namespace,
                Kafka,
                NoPrune,
                Urls,
                HookSecretFile,
                WebhookCertificateFile,
                WebhookKeyFile,
                WebhookListen,
            }
        )
            command.Add(option);
        command.Add(DefaultNamespace);
        Helm.AddTo(command);
    }
}
