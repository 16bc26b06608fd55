using System.Net;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Adapters.Kubernetes;

/// <summary>
/// Sends the create-only apply of a Service. Kubernetes 1.20 has its own code for that type, which rejects the creation
/// with <see cref="Preconditions.CreateOnlyVersion"/>. It ignores a version that is not a number when it creates the
/// Service, and rejects that version in an update. A POST would leave fields that no later apply removes. Thread-safe.
/// </summary>
internal sealed class ServiceCreator(KubernetesHttpApi api)
{
    private const string InvalidVersion = "create_only";

    public async Task<KubeObject> CreateAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await api.ApplyOnceAsync(desired, options, cancellationToken);
        }
        catch (KubernetesApiException failure)
            when (failure.Message.Contains("resourceVersion should not be set", StringComparison.Ordinal))
        {
            return await CreateOnOldServerAsync(desired, options, cancellationToken);
        }
    }

    internal async Task<KubeObject> CreateOnOldServerAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    )
    {
        var json = desired.ToNode();
        json["metadata"]!["resourceVersion"] = InvalidVersion;
        try
        {
            return await api.ApplyOnceAsync(KubeObject.Of(desired.Key.Type, json), options, cancellationToken);
        }
        catch (KubernetesApiException failure) when (failure.Message.Contains(InvalidVersion, StringComparison.Ordinal))
        {
            throw new KubernetesApiException(
                HttpStatusCode.Conflict,
                "Conflict",
                $"{desired.Key} already exists",
                failure
            );
        }
    }
}
