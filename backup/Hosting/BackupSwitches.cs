using GitOpsKafka.Clients.Hosting;

namespace GitOpsKafka.Backup.Hosting;

internal static class BackupSwitches
{
    public static SwitchTable Table { get; } =
        new(
            "gitopskafka-backup",
            "runs a continuous backup or a restore",
            [
                new("--job", "Job:File", "Path to the JSON file that describes the job. Required.", "FILE"),
                new(
                    "--shard",
                    "Job:Shard",
                    "The index of this shard. Shard 0 coordinates the backup. Defaults to the number at the end of "
                        + "the host name.",
                    "INDEX"
                ),
            ]
        )
        {
            Common = ["--job"],
            Sections = [(JobOptions.Section, typeof(JobOptions))],
        };
}
