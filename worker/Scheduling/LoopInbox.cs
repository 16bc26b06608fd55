using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Kubernetes.Watching;

namespace GitOpsKafka.Worker.Scheduling;

/// <summary>Collects what other threads report to the dispatcher of one loop. Thread-safe, with one consumer.</summary>
internal sealed class LoopInbox : IDisposable
{
    private readonly Lock _gate = new();
    private readonly LoopSettings _settings;
    private readonly WatchCaches _caches;
    private readonly WorkerAssignment _assignment;
    private readonly HashSet<ResourceType> _parentTypes;

    /// <summary>Null after disposal, because the subscriptions of the loop itself do not end.</summary>
    private Batch? _pending = new() { HasNewAssignment = true };

    public LoopInbox(ControlLoop loop, WatchCaches caches, WorkerAssignment assignment)
    {
        (_settings, _caches, _assignment) = (loop.Settings, caches, assignment);
        _parentTypes =
        [
            .. from type in _settings.ParentTrigger == ParentTrigger.None ? [] : _settings.Types
            from kind in ResourceKinds.Get(type.Kind).Parent?.Kinds ?? []
            select ResourceKinds.Get(kind).Type,
        ];
        caches.ObjectChanged += OnObjectChanged;
        assignment.Changed += OnAssignmentChanged;
        loop.Subscribe(matches => Post(batch => batch.Triggers.Add(matches)));
    }

    /// <summary>Raised after each report.</summary>
    public ChangeSignal Signal { get; } = new();

    /// <param name="result">Null if the run has released the entry.</param>
    public void ReportEnd(QueueEntry entry, LoopResult? result) => Post(batch => batch.Ended.Add((entry, result)));

    public Batch Take()
    {
        lock (_gate)
        {
            var batch = _pending ?? throw new ObjectDisposedException(nameof(LoopInbox));
            _pending = new Batch();
            return batch;
        }
    }

    public void Dispose()
    {
        _caches.ObjectChanged -= OnObjectChanged;
        _assignment.Changed -= OnAssignmentChanged;
        lock (_gate)
            _pending = null;
    }

    private void OnAssignmentChanged() => Post(batch => batch.HasNewAssignment = true);

    private void OnObjectChanged(ObjectKey key)
    {
        if (_settings.Types.Contains(key.Type))
            Post(batch => batch.Objects.Add(key));
        if (_parentTypes.Contains(key.Type) && (_settings.ParentTrigger == ParentTrigger.AnyChange || IsDeleted(key)))
            Post(batch => batch.Parents.Add(key));
        if (_settings.Watches(key.Type))
            Post(batch => batch.Watched.Add(key));
    }

    private bool IsDeleted(ObjectKey key) =>
        _caches.Of(key.Type).Snapshot.GetValueOrDefault(key) is not { IsTerminating: false };

    private void Post(Action<Batch> add)
    {
        lock (_gate)
        {
            if (_pending is not null)
                add(_pending);
        }

        Signal.Raise();
    }

    /// <summary>The reports since the last batch.</summary>
    public sealed class Batch
    {
        public bool HasNewAssignment { get; set; }

        /// <summary>The changed objects of the loop's own types.</summary>
        public HashSet<ObjectKey> Objects { get; } = [];

        public HashSet<ObjectKey> Parents { get; } = [];

        public HashSet<ObjectKey> Watched { get; } = [];

        public List<Predicate<KubeObject>> Triggers { get; } = [];

        public List<(QueueEntry Entry, LoopResult? Result)> Ended { get; } = [];
    }
}
