namespace GitOpsKafka.Clients.AuditCheckpoints;

/// <summary>Writes the data of a ConfigMap or Secret, unless another process wrote it after it was read.</summary>
internal static class ConditionalWrite
{
    /// <param name="live">The object as it was read; null if it did not exist.</param>
    /// <exception cref="KubernetesApiException">The object is foreign, or is no longer as it was read.</exception>
    public static Task WriteAsync(
        IKubernetesApi kubernetes,
        ObjectKey key,
        KubeObject? live,
        JsonObject data,
        CancellationToken cancellationToken
    )
    {
        InstallationObjects.RequireState(live, data.Select(entry => entry.Key));
        var json = key.NewObject();
        json["data"] = data;
        var desired = KubeObject.Of(key.Type, json);
        return live is null
            ? kubernetes.CreateAsync(desired, cancellationToken)
            : kubernetes.ApplyAsync(
                Preconditions.Require(desired, live),
                new ApplyOptions(MetadataKeys.FieldManager),
                cancellationToken
            );
    }
}
