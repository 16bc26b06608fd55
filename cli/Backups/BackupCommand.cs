using System.CommandLine;

namespace GitOpsKafka.Cli.Backups;

/// <summary><c>gitopskafka backup</c> groups the commands that work on a backup without Kubernetes.</summary>
internal static class BackupCommand
{
    private static readonly CommandHelp Help = new(
        "backup",
        "Work with a backup directly in its bucket or folder.",
        """
        # List the latest checkpoints of a backup in Amazon S3
        gitopskafka backup list --from s3://backups/production --region eu-west-1

        # Verify an encrypted backup in a folder
        gitopskafka backup verify --from /mnt/backup --encryption-key-file backup.key
        """,
        """
        0  Success
        1  See the help of the subcommand
        2  Invalid usage, or the backup could not be read
        """
    );

    public static Command Create(CliServices services)
    {
        var group = new DocumentedCommand(Help);
        var options = new BackupOptions(group, services);
        group.ShareOptionsWith(
            BackupCreateCommand.Help.Bind(command => new BackupCreateCommand(command, services, options)),
            BackupListCommand.Help.Bind(command => new BackupListCommand(command, services, options)),
            BackupVerifyCommand.Help.Bind(command => new BackupVerifyCommand(command, services, options)),
            BackupRestoreCommand.Help.Bind(command => new BackupRestoreCommand(command, services, options)),
            BackupCancelCommand.Help.Bind(command => new BackupCancelCommand(command, services, options)),
            BackupOffsetsCommand.Help.Bind(command => new BackupOffsetsCommand(command, services, options))
        );
        return group;
    }
}
