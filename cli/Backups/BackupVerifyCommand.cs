using System.CommandLine;
using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Verification;
using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Cli.Backups;

/// <summary><c>gitopskafka backup verify</c> finds the missing and damaged objects of a backup.</summary>
internal sealed class BackupVerifyCommand(Command command, CliServices services, BackupOptions options) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "verify",
        "Check that no object of a backup is missing or damaged.",
        """
        # Download and check every object
        gitopskafka backup verify --from s3://backups/production --region eu-west-1

        # Check only the hash chain, and that all objects exist
        gitopskafka backup verify --from /mnt/backup --quick

        # Also compare the last recovery point with the records in Kafka
        gitopskafka backup verify --from /mnt/backup --against-cluster --bootstrap-servers kafka:9092
        """,
        """
        0  The backup is intact
        1  The backup is not intact, or differs from the cluster; each finding names what is affected
        2  Invalid usage, or the backup could not be read or fully compared
        """
    );

    private readonly Option<bool> _quick = command.AddFlag(
        "--quick",
        "Check only the hash chain, the presence of the objects and their sizes, without downloading records."
    );
    private readonly Option<string?> _expected = command.AddText(
        "--expect-hash",
        "The hash of a checkpoint that the backup must contain. It reveals the loss of the latest checkpoints.",
        "HASH"
    );
    private readonly Option<bool> _against = command.AddFlag(
        "--against-cluster",
        "Also compare every record of the last recovery point with the cluster that was backed up."
    );
    private readonly Option<string> _output = command.AddOutput("text", "json", "yaml");
    private readonly TargetClusterOptions _cluster = new(command, services, "that was backed up");

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var hash = _expected.Value;
        if (hash is not null && (hash.Length != 64 || !hash.All(char.IsAsciiHexDigit)))
            throw new CommandException("--expect-hash: expected the 64 hexadecimal digits of a checkpoint's hash");

        using var client = _cluster.CreateClient();
        if (_against.Value != (client is not null))
            throw new CommandException("to compare with Kafka, pass both --against-cluster and --bootstrap-servers");

        SourceComparison? source = null;
        VerificationReport report;
        try
        {
            using var backup = await options.OpenAsync(cancellationToken);
            if (client is not null)
                source = await SourceComparison.RunAsync(backup.Repository, client, services.Time, cancellationToken);
            var download = !_quick.Value;
            report = await BackupVerifier.VerifyAsync(backup.Repository, download, hash, cancellationToken);
        }
        catch (BackupException exception) when (Damage.Of(exception) is { } damage)
        {
            report = new VerificationReport { Findings = [new BackupFinding(damage.Key, damage.Problem, [])] };
        }

        Write(services.Console, report, source, _output.Value);
        return report.IsIntact ? source?.Code ?? ExitCode.Success : ExitCode.Findings;
    }

    private static void Write(CliConsole console, VerificationReport report, SourceComparison? source, string format)
    {
        var document = new
        {
            intact = report.IsIntact,
            checkpoints = report.Checkpoints,
            packs = report.Packs,
            bytes = report.Bytes,
            records = report.Records,
            findings = report.Findings,
            missing = report.Missing,
            cluster = source?.ToDocument(),
        };
        console.WriteResult(format, document, () =>
            report
                .Findings.Select(BackupLines.Finding)
                .Concat(MissingLines.Table(report.Missing ?? []))
                .Concat(source?.Lines() ?? [])
        );
        console.Note(BackupLines.Summary(report));
        if (report is { IsIntact: false, Records: not null, Missing: [] })
            console.Note("the last stored recovery point of each topic can still be restored completely");
        if (source is not null)
            console.Note(source.Summary());
    }
}
