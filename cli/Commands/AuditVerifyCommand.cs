using System.CommandLine;
using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Commands;

/// <summary><c>gitopskafka audit verify</c> checks that no event was altered, removed, inserted or reordered.</summary>
internal sealed class AuditVerifyCommand(Command command, CliServices services, AuditLogOptions logOptions)
    : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "verify",
        "Verify the hash chains to detect altered, removed, inserted or reordered events.",
        """
        # Verify the audit log, and compare it with the signed audit checkpoint of the installation
        gitopskafka audit verify

        # Save the chain heads. Store the file where the administrators of the event topic cannot modify it
        gitopskafka audit verify -o json > heads.json

        # Also verify that the log was not truncated or rewritten since the heads were saved
        gitopskafka audit verify --heads heads.json

        # Verify an export without connecting to Kafka
        gitopskafka audit verify --file audit.jsonl --heads heads.json

        # Verify an export against a saved audit checkpoint and a public key that you trust
        gitopskafka audit verify --file audit.jsonl --checkpoint checkpoint.json --public-key audit.pub
        """,
        """
        0  The audit log is intact up to its signed audit checkpoint or the saved heads
        1  The audit log is not intact, or its audit checkpoint is invalid; each finding is printed
        2  Invalid usage, or the audit log could not be read
        3  The hash chains are consistent, but not anchored: there is no audit checkpoint and no saved head
        """
    );

    private readonly Option<string?> _heads = command.AddText(
        "--heads",
        "Path to the output of an earlier 'audit verify -o json'. "
            + "Each hash chain must still contain the head that was saved there.",
        "FILE"
    );
    private readonly Option<string> _output = command.AddOutput("text", "json", "yaml");
    private readonly CheckpointOptions _checkpoint = new(command, services);
    private readonly AuditLogOpener _log = new(command, services, logOptions);

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var savedHeads = _heads.Value is { } file ? ReadHeads(services.FullPath(file)) : [];
        using var auditLog = await _log.OpenAsync(cancellationToken);
        var evidence = await _checkpoint.ReadAsync(auditLog, cancellationToken);
        var console = services.Console;
        var now = services.Time.GetUtcNow();
        var (report, checkpoint) = await CheckpointVerification.VerifyAsync(
            auditLog.Source,
            savedHeads,
            evidence,
            now,
            cancellationToken
        );

        var anchor = AuditLogAnchor.Of(report, checkpoint?.Heads ?? [], savedHeads);
        var document = VerificationDocument.Of(report, anchor, checkpoint);
        console.WriteResult(_output.Value, document, () => VerificationLines.Of(report));
        if (checkpoint is not null)
        {
            foreach (var note in CheckpointLines.Notes(checkpoint))
                console.Note(note);
            if (evidence is { IsForExport: false } && CheckpointLines.StaleWarning(checkpoint, now) is { } warning)
                console.Warn(warning);
        }

        if (report.IsIntact)
            console.Note(VerificationLines.Proof(anchor));
        console.Note(VerificationLines.Summary(report, anchor.Exists));
        if (!report.IsIntact)
            return ExitCode.Findings;
        return anchor.Exists ? ExitCode.Success : ExitCode.NotAnchored;
    }

    private static List<ChainHead> ReadHeads(string path)
    {
        try
        {
            var text = CheckpointOptions.ReadFile("--heads", path);
            var report = JsonSerializer.Deserialize<VerificationDocument.Saved>(text, JsonSerializerOptions.Web);
            return [.. report!.Chains.Select(chain => chain.Head)];
        }
        catch (Exception exception)
            when (exception is JsonException or NullReferenceException or InvalidOperationException)
        {
            throw new CommandException(
                $"--heads {path}: expected the output of 'gitopskafka audit verify -o json'",
                exception
            );
        }
    }
}
