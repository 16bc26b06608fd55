using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>Writes the status of a resource if it differs from the live status.</summary>
internal sealed class StatusWriter(IKubernetesApi kubernetes, TimeProvider time)
{
    public DateTimeOffset Now => time.GetUtcNow();

    /// <summary>Reads the resource and writes its status. Does nothing if the resource does not exist.</summary>
    public async Task WriteAsync<T>(ObjectKey key, Func<KubeObject, T> status, CancellationToken cancellationToken)
    {
        if (await kubernetes.GetAsync(key, cancellationToken) is { } live)
            await WriteAsync(live, status(live), cancellationToken);
    }

    /// <returns>False if the live status was already equal.</returns>
    public async Task<bool> WriteAsync<T>(KubeObject live, T status, CancellationToken cancellationToken)
    {
        var json = JsonSerializer.SerializeToElement(status, ResourceJson.Options);
        if (StatusWithoutBlock(live) is { } liveStatus && JsonElement.DeepEquals(liveStatus, json))
            return false;
        await ApplyAsync(live, json, MetadataKeys.StatusManager, cancellationToken);
        return true;
    }

    /// <summary>
    /// Writes the condition that reports a blocked change. The condition has its own field manager, so the writers of
    /// the remaining status can ignore it.
    /// </summary>
    /// <param name="block">The condition; null to remove it.</param>
    public Task WriteBlockAsync(KubeObject live, Condition? block, CancellationToken cancellationToken) =>
        ApplyAsync(
            live,
            JsonSerializer.SerializeToElement(
                block is null ? new object() : new { Conditions = new[] { block } },
                ResourceJson.Options
            ),
            MetadataKeys.BlockManager,
            cancellationToken
        );

    private Task<KubeObject> ApplyAsync(
        KubeObject live,
        JsonElement status,
        string manager,
        CancellationToken cancellationToken
    )
    {
        var desired = new JsonObject
        {
            ["apiVersion"] = live.Key.Type.ApiVersion,
            ["kind"] = live.Key.Type.Kind,
            ["metadata"] = new JsonObject { ["name"] = live.Key.Name, ["namespace"] = live.Key.Namespace },
            ["status"] = JsonObject.Create(status),
        };
        return kubernetes.ApplyStatusAsync(
            KubeObject.Of(live.Key.Type, desired),
            new ApplyOptions(manager),
            cancellationToken
        );
    }

    /// <summary>
    /// Returns the live status without the condition for a blocked change, or null if there is no status.
    /// </summary>
    private static JsonElement? StatusWithoutBlock(KubeObject live)
    {
        if (!live.IsConditionTrue(ReportedBlock.ConditionType))
            return live.At("status");
        var status = live.ToNode()["status"]!;
        status["conditions"]!
            .AsArray()
            .RemoveAll(condition => condition!["type"]!.GetValue<string>() == ReportedBlock.ConditionType);
        return JsonSerializer.SerializeToElement(status);
    }
}
