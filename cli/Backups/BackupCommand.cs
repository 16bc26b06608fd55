using System.CommandLine;

namespace GitOpsKafka.Cli.Backups;

/// <summary><c>gitopskafka backup</c> groups the commands that work on a backup without Kubernetes.</summary>
internal static class BackupCommand
{
    private static readonly HelpSections Help = new(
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
        var command = new DocumentedCommand("backup", "Work with a backup directly in its bucket or folder.", Help);
        var options = new BackupOptions(command, services);
        command.ShareOptionsWith(
            BackupCreateCommand.Create(services, options),
            BackupListCommand.Create(services, options),
            BackupVerifyCommand.Create(services, options),
            BackupRestoreCommand.Create(services, options),
            BackupCancelCommand.Create(services, options),
            BackupOffsetsCommand.Create(services, options)
        );
        return command;
    }
}
