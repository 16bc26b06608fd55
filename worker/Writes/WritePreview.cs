using GitOpsKafka.Clients.Observers;

namespace GitOpsKafka.Worker.Writes;

/// <summary>Predicts the worker's checks of the generated objects in a plan. It only reads. Thread-safe.</summary>
/// <param name="onUnchecked">Receives a sentence for each check that the plan cannot make.</param>
public sealed class WritePreview(IKubernetesApi kubernetes, Action<string> onUnchecked)
{
    /// <summary>Returns the previews, with a rejection for each change that needs a foreign object's name.</summary>
    public async Task<IReadOnlyDictionary<ResourceKey, ChangePreview>> AddToAsync(
        IReadOnlyDictionary<ResourceKey, ChangePreview> previews,
        Plan plan,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var all = new Dictionary<ResourceKey, ChangePreview>(previews);
        foreach (var change in plan.Changes)
        {
            try
            {
                await CheckAsync(change, observed, cancellationToken);
            }
            catch (KubernetesApiException taken) when (taken.Reason == ForeignObjects.NameTaken)
            {
                var preview = all.TryGetValue(change.Key, out var known) ? known : ChangePreview.Accepted;
                all[change.Key] = preview with
                {
                    Server = "the worker",
                    Rejection = $"{taken.Message} [{ForeignObjects.NameTaken}]",
                };
            }
            catch (KubernetesApiException failure)
            {
                onUnchecked($"{change.Key}: could not check whether its objects' names are free: {failure.Message}");
            }
        }

        return all;
    }

    private async Task CheckAsync(Change change, ObservedState observed, CancellationToken cancellationToken)
    {
        foreach (var effect in change.Effects)
        {
            var desired = (effect as Effect.ApplyObject)?.Desired ?? (effect as Effect.ReplaceObject)?.Desired;
            if (desired is null || !OwnershipCheck.Covers(desired.Key, desired))
                continue;
            var type = desired.Key.Type;
            var live = observed.Objects.ContainsKey(type) ? observed.Find(desired.Key) : null;
            // Only a dry run shows whether the server stores a field, and that needs the permission to write.
            if (GatedFields.ExistIn(desired) && (live is null || !GatedFields.AreStoredIn(live, desired)))
                onUnchecked(
                    $"{change.Key}: {desired.Key} gets a field that depends on a Kubernetes feature gate; "
                        + $"if the API server lacks it, the change fails with {GatedFields.FieldNotSupported}"
                );
            if (type == ResourceType.StatefulSets || (live is null && type != ResourceType.Secrets))
                await new OwnershipCheck(kubernetes).RequireAsync(desired.Key, desired, cancellationToken);
        }
    }
}
