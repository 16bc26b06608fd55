using System.CommandLine;
using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Verification;
using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Cli.Backups;

/// <summary><c>gitopskafka backup verify</c> finds the missing and damaged objects of a backup.</summary>
internal static class BackupVerifyCommand
{
    private static readonly HelpSections Help = new(
        """
        # Download and check every object
        gitopskafka backup verify --from s3://backups/production --region eu-west-1

        # Check only the hash chain, and that all objects exist
        gitopskafka backup verify --from /mnt/backup --quick
        """,
        """
        0  The backup is intact
        1  The backup is not intact; each finding names an object and the affected topics
        2  Invalid usage, or the backup could not be read
        """
    );

    public static Command Create(CliServices services, BackupOptions options)
    {
        var quick = CommonOptions.Flag(
            "--quick",
            "Check only the hash chain, the presence of the objects and their sizes, without downloading records."
        );
        var expected = CommonOptions.Text(
            "--expect-hash",
            "The hash of a checkpoint that the backup must contain. It reveals the loss of the latest checkpoints.",
            "HASH"
        );
        var output = CommonOptions.Output("text", "json", "yaml");
        var command = new DocumentedCommand("verify", "Check that no object of a backup is missing or damaged.", Help)
        {
            quick,
            expected,
            output,
        };
        command.SetAction(
            async (parsed, cancellationToken) =>
            {
                var hash = parsed.GetValue(expected);
                if (hash is not null && (hash.Length != 64 || !hash.All(char.IsAsciiHexDigit)))
                    throw new CliException("--expect-hash: expected the 64 hexadecimal digits of a checkpoint's hash");

                VerificationReport report;
                try
                {
                    using var backup = await options.OpenAsync(parsed, services, cancellationToken);
                    var download = !parsed.GetValue(quick);
                    report = await BackupVerifier.VerifyAsync(backup.Repository, download, hash, cancellationToken);
                }
                catch (BackupException exception) when (Damage.Of(exception) is { } damage)
                {
                    report = new VerificationReport { Findings = [new BackupFinding(damage.Key, damage.Problem, [])] };
                }

                Write(services.Console, report, parsed.GetRequiredValue(output));
                return report.IsIntact ? ExitCode.Success : ExitCode.Findings;
            }
        );
        return command;
    }

    private static void Write(CliConsole console, VerificationReport report, string format)
    {
        if (format == "text")
            console.Write(report.Findings.Select(BackupLines.Finding));
        else
            console.WriteData(DocumentSerializer.Serialize(format, Document.Of(report)));
        console.Note(BackupLines.Summary(report));
    }

    private sealed record Document(
        bool Intact,
        int Checkpoints,
        int Packs,
        long Bytes,
        long? Records,
        IReadOnlyList<BackupFinding> Findings
    )
    {
        public static Document Of(VerificationReport report) =>
            new(report.IsIntact, report.Checkpoints, report.Packs, report.Bytes, report.Records, report.Findings);
    }
}
