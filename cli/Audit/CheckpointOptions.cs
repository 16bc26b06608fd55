using System.CommandLine;
using GitOpsKafka.Clients.AuditCheckpoints;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Audit;

/// <summary>The flags that select the audit checkpoint and the keys that may have signed it.</summary>
internal sealed class CheckpointOptions(Command command, CliServices services)
{
    private readonly Option<string?> _checkpoint = command.AddText(
        "--checkpoint",
        $"Path to a saved audit checkpoint, which is the ConfigMap {SignedCheckpoint.ConfigMapName} as JSON. "
            + "Defaults to the audit checkpoint of the installation.",
        "FILE"
    );
    private readonly Option<string?> _publicKey = command.AddText(
        "--public-key",
        "Path to one or more PEM public keys. Requires an audit checkpoint that one of them has signed.",
        "FILE"
    );

    /// <returns>Null if the log was not selected through an installation and no checkpoint is given.</returns>
    /// <exception cref="CommandException">A file is unusable, or a key is pinned without a checkpoint.</exception>
    public async Task<CheckpointEvidence?> ReadAsync(OpenAuditLog auditLog, CancellationToken cancellationToken)
    {
        IReadOnlyCollection<AuditPublicKey>? keys = null;
        if (_publicKey.Value is { } keyFile)
            keys = ReadKeys(services.FullPath(keyFile));

        if (_checkpoint.Value is { } file)
        {
            var signed = ReadCheckpoint(services.FullPath(file));
            return new CheckpointEvidence(signed, null)
            {
                PinnedKeys = keys,
                IsForExport = auditLog.Source is FileAuditLogSource,
            };
        }

        if (auditLog.ReadCheckpointAsync is { } read)
            return await read(cancellationToken) with { PinnedKeys = keys };
        if (keys is not null)
            throw new CommandException(
                "--public-key needs an audit checkpoint; pass --checkpoint, or read the event topic of an installation"
            );
        return null;
    }

    /// <param name="flag">The flag that names the file.</param>
    /// <exception cref="CommandException">The file does not exist.</exception>
    public static string ReadFile(string flag, string path) =>
        File.Exists(path) ? File.ReadAllText(path) : throw new CommandException($"{flag} {path}: no such file");

    private static ImmutableArray<AuditPublicKey> ReadKeys(string path)
    {
        var keys = AuditPublicKey.ParseAll(ReadFile("--public-key", path));
        if (keys.IsEmpty)
            throw new CommandException($"--public-key {path}: expected an ECDSA key that starts with BEGIN PUBLIC KEY");
        return keys;
    }

    private static SignedCheckpoint ReadCheckpoint(string path)
    {
        try
        {
            var json = JsonElement.Parse(ReadFile("--checkpoint", path));
            return SignedCheckpoint.Read(KubeObject.Of(ResourceType.ConfigMaps, json));
        }
        catch (Exception failure) when (failure is JsonException or FormatException)
        {
            throw new CommandException(
                $"--checkpoint {path}: expected the output of "
                    + $"'kubectl get configmap {SignedCheckpoint.ConfigMapName} -o json'",
                failure
            );
        }
    }
}
