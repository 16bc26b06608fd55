using GitOpsKafka.Clients.AuditCheckpoints;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Worker.Setup;

namespace GitOpsKafka.Worker;

internal static class WorkerSwitches
{
    public static SwitchTable Table { get; } =
        new(
            "gitopskafka-worker",
            "consumes requested changes from the event topic and applies them",
            [
                SharedSwitches.BootstrapServers.WithNote("Required unless EventCluster:Namespace is set."),
                SharedSwitches.Topic.WithNote("Defaults to gitopskafka.changes."),
                SharedSwitches.SpoolDirectory.WithNote("Required."),
                new(
                    "--group",
                    "Pump:GroupId",
                    "The consumer group. Workers in the same group share the work. Defaults to gitopskafka-worker.",
                    "GROUP"
                ),
                new(
                    "--concurrency",
                    "Pump:Concurrency",
                    "The maximum number of concurrent changes per Kafka cluster, schema registry or Connect cluster. "
                        + "Defaults to 256.",
                    "COUNT"
                ),
                SharedSwitches.SettingsDirectory,
                SharedSwitches.Kubeconfig,
                SharedSwitches.Context,
                SharedSwitches.Namespace,
                new(
                    "--health-interval",
                    "HealthChecks:Interval",
                    "The interval between cluster health checks. Defaults to 10s.",
                    "DURATION"
                ),
                new(
                    "--name",
                    "Worker:Name",
                    "The name of this worker in the audit log. Defaults to the host name.",
                    "NAME"
                ),
            ]
        )
        {
            Common = ["--bootstrap-servers", "--spool-directory", "--namespace"],
            Sections =
            [
                .. AdapterServices.Sections,
                (WorkerOptions.Section, typeof(WorkerOptions)),
                ("Pump", typeof(PumpOptions)),
                (AuditCheckpointOptions.Section, typeof(AuditCheckpointOptions)),
                .. ControllerModules.Sections,
                (SetupOptions.Section, typeof(SetupOptions)),
            ],
        };
}
