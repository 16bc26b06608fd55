using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Adapters.Faults;

/// <summary>Routes writes to the API server through the kill switch. Thread-safe.</summary>
internal sealed class KillingKubernetes(IKubernetesApi inner, KillSwitch killSwitch) : DelegatingKubernetesApi(inner)
{
    public override Task CreateAsync(KubeObject desired, CancellationToken cancellationToken) =>
        killSwitch.WriteAsync("event", $"{desired.Key}", () => base.CreateAsync(desired, cancellationToken));

    protected override Task<T> WriteAsync<T>(string operation, ObjectKey key, Func<Task<T>> write) =>
        killSwitch.WriteAsync(operation, $"{key}", write);
}
