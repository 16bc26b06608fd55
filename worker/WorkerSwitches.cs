using GitOpsKafka.Adapters.Hosting;

namespace GitOpsKafka.Worker;

internal static class WorkerSwitches
{
    public static SwitchTable Table { get; } =
        new(
            "gitopskafka-worker",
            "consumes requested changes from the event topic and applies them",
            [
                new(
                    "--bootstrap-servers",
                    "Bus:BootstrapServers",
                    "bootstrap servers of the Kafka cluster that hosts the event topic (required)"
                ),
                new("--topic", "Bus:Topic", "name of the event topic (default gitopskafka.changes)"),
                new(
                    "--spool-directory",
                    "Bus:SpoolDirectory",
                    "durable directory that buffers events while Kafka is unavailable (required)"
                ),
                new(
                    "--group",
                    "Pump:GroupId",
                    "consumer group; workers in the same group share the work (default gitopskafka-worker)"
                ),
                new(
                    "--concurrency",
                    "Pump:Concurrency",
                    "concurrent changes per Kafka cluster, registry or Connect cluster (default 16)"
                ),
                new(
                    "--settings-directory",
                    ProcessSettings.DirectoryKey,
                    "directory with one file per additional setting, such as a mounted Secret with the key "
                        + "Bus__Kafka__sasl.password"
                ),
                new(
                    "--kubeconfig",
                    "Kubernetes:Kubeconfig",
                    "kubeconfig file (default: the in-cluster configuration, then KUBECONFIG)"
                ),
                new("--context", "Kubernetes:Context", "kubeconfig context to use"),
                new("--namespace", "Kubernetes:Namespace", "manage only this namespace (default: all namespaces)"),
                new(
                    "--health-interval",
                    "HealthChecks:Interval",
                    "interval between cluster health checks (default 00:00:10)"
                ),
                new("--name", "Worker:Name", "name of this worker in the audit log (default: host name)"),
            ]
        );
}
