using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Planning.Incremental;

/// <summary>
/// The result of planning one desired resource, with the inputs for which it is valid: whether the parent is being
/// deleted, and the view of the server. It is discarded when the live resource changes. Not thread-safe.
/// </summary>
internal sealed class PlannedResource(DesiredResource desired)
{
    private readonly ILocallyPlannedKind? _kind = ResourceKinds.Get(desired.Key.Kind) as ILocallyPlannedKind;
    private readonly ResourceKey? _parent = ResourceKinds.Get(desired.Key.Kind).ParentOf(desired.Value);

    private bool _isParentBeingDeleted;
    private object? _view;

    /// <summary>The change for the current inputs; null if there is none or it is not known.</summary>
    private Change? _change;

    // A view is unknown from each change in its server until the next refresh. "No change" is stored for both states,
    // so that the other resources of that server are not planned twice for each change.
    private bool _isInSyncWithoutView;
    private object? _viewWhenInSync;

    public DesiredResource Desired => desired;

    /// <summary>Reads the current inputs, and discards the results that were based on other ones.</summary>
    public void Update(ObservedState observed)
    {
        var isParentBeingDeleted = _parent is not null && TerminatingResources.IsBeingDeleted(_parent, observed);
        if (isParentBeingDeleted != _isParentBeingDeleted)
        {
            _isParentBeingDeleted = isParentBeingDeleted;
            _change = null;
            _isInSyncWithoutView = false;
            _viewWhenInSync = null;
        }

        var view = _kind?.SelectView(desired.Value, observed);
        if (_change is not null && !Equals(view, _view))
            _change = null;
        // The new instance replaces an equal one, so that the previous response of the server can be collected.
        if (view is not null)
            _viewWhenInSync = Equals(view, _viewWhenInSync) ? view : null;
        _view = view;
    }

    /// <summary>Returns whether the result for the current inputs is known.</summary>
    /// <param name="commit">A change contains its commit, but whether a change is needed does not depend on it.</param>
    public bool TryGetResult(Commit commit, out Change? change)
    {
        change = _change;
        if (change is not null)
            return ReferenceEquals(change.Cause.Commit, commit);
        return _view is null ? _isInSyncWithoutView : _viewWhenInSync is not null;
    }

    /// <summary>Stores the result for the current inputs, unless the plans of the kind have further inputs.</summary>
    public void SetResult(Change? change)
    {
        if (_kind is null)
            return;
        _change = change;
        if (change is not null)
            return;
        if (_view is null)
            _isInSyncWithoutView = true;
        else
            _viewWhenInSync = _view;
    }
}
