using GitOpsKafka.Cli.Simulation.Kafka;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>Records the writes of a process to one simulated Kafka cluster.</summary>
/// <param name="onReload">Receives the id of each broker that reloads its certificates.</param>
internal sealed class JournaledKafkaAdmin(
    string server,
    SimulatedKafkaCluster cluster,
    WriteJournal journal,
    Action<int> onReload
) : DelegatingKafkaAdmin
{
    private readonly SimulatedKafkaAdmin _admin = new(cluster);

    public override Task AlterTopicConfigAsync(
        string name,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) =>
        RecordAsync($"kafka/{server}/topic/{name}", $"alter-topic {KeysOf(changes)}", () =>
            _admin.AlterTopicConfigAsync(name, changes, cancellationToken)
        );

    public override Task AlterBrokerConfigAsync(
        int? broker,
        IReadOnlyDictionary<string, string?> changes,
        CancellationToken cancellationToken
    ) =>
        RecordAsync(
            $"kafka/{server}/broker/{(broker is null ? "default" : $"{broker}")}",
            $"alter-settings {KeysOf(changes)}",
            () => _admin.AlterBrokerConfigAsync(broker, changes, cancellationToken)
        );

    public override Task SetPasswordAsync(
        string user,
        Password password,
        int iterations,
        CancellationToken cancellationToken
    ) =>
        RecordAsync(
            $"kafka/{server}/principal/{user}",
            "set-password",
            () => _admin.SetPasswordAsync(user, password, iterations, cancellationToken),
            hasHiddenEffect: !cluster.Accepts(user, password.Reveal())
                || cluster.Users.View(user).GetValueOrDefault(user)?.Iterations != iterations
        );

    public override Task SetQuotaAsync(QuotaEntity entity, QuotaLimits limits, CancellationToken cancellationToken) =>
        RecordAsync(ServerObjects.NameOf(server, entity), "set-quota", () =>
            _admin.SetQuotaAsync(entity, limits, cancellationToken)
        );

    public override async Task ReloadCertificatesAsync(int broker, string listener, CancellationToken cancellationToken)
    {
        await base.ReloadCertificatesAsync(broker, listener, cancellationToken);
        onReload(broker);
    }

    protected override Task<T> CallAsync<T>(
        KafkaCall call,
        Func<IKafkaAdmin, Task<T>> invoke,
        CancellationToken cancellationToken
    )
    {
        if (!call.IsWrite)
            return invoke(_admin);
        var target = call.Operation switch
        {
            "create-topic" or "add-partitions" or "delete-topic" => $"topic/{call.Target}",
            "remove-password" or "add-acls" or "remove-acls" => $"principal/{call.Target}",
            "alter-group-config" or "set-group-offsets" => $"group/{call.Target}",
            "reload" => $"broker/{call.Target}",
            _ => "cluster",
        };
        return journal.RecordAsync(
            $"kafka/{server}/{target}",
            call.Operation,
            () => ServerObjects.Of(server, cluster),
            () => invoke(_admin)
        );
    }

    private static string KeysOf(IReadOnlyDictionary<string, string?> changes) =>
        string.Join(' ', changes.Keys.Order(StringComparer.Ordinal));

    private Task<bool> RecordAsync(string target, string detail, Func<Task> write, bool hasHiddenEffect = false) =>
        journal.RecordAsync(
            target,
            detail,
            () => ServerObjects.Of(server, cluster),
            async () =>
            {
                await write();
                return true;
            },
            hasHiddenEffect
        );
}
