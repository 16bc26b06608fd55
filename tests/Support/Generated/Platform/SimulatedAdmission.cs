using System.Buffers;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Webhook.Admission;
using GitOpsKafka.Webhook.Serving;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>Validates each write with the webhook's code, whose caches never lag behind the API server.</summary>
internal sealed class SimulatedAdmission
{
    private ImmutableDictionary<ResourceType, ImmutableDictionary<ObjectKey, KubeObject>> _objects = AdmissionCache
        .Scopes(null)
        .ToImmutableDictionary(scope => scope.Type, _ => ImmutableDictionary<ObjectKey, KubeObject>.Empty);

    private SimulatedAdmission() { }

    public static void Register(SimulatedKubernetes api, TimeProvider time)
    {
        var admission = new SimulatedAdmission();
        foreach (var live in api.Store.FindAll(_ => true))
            admission.Update(live, isDeleted: false);
        api.Store.Subscribe(change => admission.Update(change.Object, change.Type == WatchEventType.Deleted));
        // The preview of restarts only adds warnings to the response.
        var reviewer = new AdmissionReviewer(
            () => new LiveRelatedResources(ObservedState.Unknown with { Objects = admission._objects }),
            UpdatePreview.None,
            time
        );
        api.UseAdmission(review => reviewer.Review(new ReadOnlySequence<byte>(review)).Body.ToArray());
    }

    private void Update(KubeObject live, bool isDeleted)
    {
        if (_objects.TryGetValue(live.Key.Type, out var objects))
            _objects = _objects.SetItem(
                live.Key.Type,
                isDeleted ? objects.Remove(live.Key) : objects.SetItem(live.Key, live)
            );
    }
}
