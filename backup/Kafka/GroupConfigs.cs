using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Configs;
using GitOpsKafka.Clients.Kafka.Protocol.Groups;

namespace GitOpsKafka.Backup.Kafka;

/// <summary>
/// Reads and writes the configuration of groups, such as <c>share.auto.offset.reset</c>. A temporary failure throws a
/// <see cref="BackupException"/>. Thread-safe.
/// </summary>
internal sealed class GroupConfigs(ClusterClient client)
{
    private const int MaxGroupsInRequest = 250;

    /// <summary>Kafka 4.0 added group configuration. An older broker logs an error for each such request.</summary>
    public async Task<bool> AreSupportedAsync(CancellationToken cancellationToken)
    {
        var versions = await client.SendAnyAsync(ApiVersionsMessage.Request, cancellationToken);
        return versions.Supported.ContainsKey("group.version");
    }

    /// <returns>The groups that have a configuration, or null if Kafka rejects the request.</returns>
    public async Task<List<string>?> ListAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await client.SendAnyAsync(ConfiguredGroupsMessage.Request, cancellationToken);
        }
        catch (BackupException failure) when (failure.InnerException is ServerApiException { IsRejection: true })
        {
            return null;
        }
    }

    /// <returns>The overrides of each group. They are null if Kafka rejects the request for that group.</returns>
    public async Task<Dictionary<string, IReadOnlyDictionary<string, string>?>> ReadAsync(
        IEnumerable<string> groups,
        CancellationToken cancellationToken
    )
    {
        var configurations = new Dictionary<string, IReadOnlyDictionary<string, string>?>(StringComparer.Ordinal);
        foreach (var chunk in groups.Chunk(MaxGroupsInRequest))
        {
            foreach (var group in await client.SendAnyAsync(ConfigsMessage.ForGroupOverrides(chunk), cancellationToken))
            {
                ThrowIfTemporary($"describe the configuration of group {group.Name}", group.Error);
                configurations[group.Name] = group.Error.IsError ? null : ValuesOf(group);
            }
        }

        return configurations;
    }

    /// <summary>Sets values, and keeps the other values of the group.</summary>
    /// <returns>The error with which Kafka rejects the values, or null if it accepts them.</returns>
    public async Task<Error?> TrySetAsync(
        string group,
        IEnumerable<KeyValuePair<string, string>> values,
        bool validateOnly,
        CancellationToken cancellationToken
    )
    {
        var changes = values.ToDictionary(value => value.Key, string? (value) => value.Value, StringComparer.Ordinal);
        var request = AlterConfigsMessage.ForGroup(group, changes, validateOnly);
        var error = await client.SendAnyAsync(request, cancellationToken);
        ThrowIfTemporary(request.Operation, error);
        return error.IsError ? error : null;
    }

    private static Dictionary<string, string> ValuesOf(ConfigsResponse group) =>
        group
            .Settings.Where(setting => setting.Value is not null)
            .ToDictionary(setting => setting.Name, setting => setting.Value!, StringComparer.Ordinal);

    private static void ThrowIfTemporary(string operation, Error error)
    {
        if (error.IsError && error.Code != ErrorCode.GroupAuthorizationFailed && !KafkaErrors.IsRejection(error.Code))
            throw ClusterClient.ToException(KafkaErrors.ToException(operation, error));
    }
}
