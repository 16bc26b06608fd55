using System.Diagnostics.Metrics;
using GitOpsKafka.Backup.Capture;
using GitOpsKafka.Backup.Capture.Monitoring;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Storage;
using GitOpsKafka.Core.BackupProtocol;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>A backup in the test's process that runs one round for each call. Not thread-safe.</summary>
internal sealed class SteppedBackup : IDisposable
{
    private readonly ServiceProvider _services = new ServiceCollection().AddMetrics().BuildServiceProvider();
    private readonly BackupSettings _settings;
    private readonly HookedStore _store;
    private readonly ShardCopier _copier;
    private readonly CaptureMonitor _monitor;
    private readonly CaptureRounds _rounds;

    /// <param name="duration">How long a round copies. Null for a minute.</param>
    public SteppedBackup(SourceKafka kafka, BackupFolder folder, BackupSettings settings, TimeSpan? duration = null)
    {
        var time = TimeProvider.System;
        var metrics = new CaptureMetrics(_services.GetRequiredService<IMeterFactory>());
        _settings = settings;
        _store = new HookedStore(folder.Store, this);
        _copier = new ShardCopier(kafka.Client, settings.Compress, metrics, time);
        _monitor = new CaptureMonitor(metrics, stallThreshold: TimeSpan.FromTicks(1), NullLogger.Instance);
        Cuts = new CutReader(kafka.Client, settings, time);
        _rounds = new CaptureRounds(settings, Cuts, new ShardDispatcher(_copier, []), _monitor, time)
        {
            Duration = duration ?? TimeSpan.FromMinutes(1),
        };
    }

    /// <summary>Called with the key of each object before it is created.</summary>
    public Func<string, Task> BeforeCreate { get; set; } = static _ => Task.CompletedTask;

    public CutReader Cuts { get; }

    public JobFault? Fault => _monitor.Status.ToReport().Fault;

    public BackupReport Report => _monitor.Status.ToReport().Backup!;

    /// <summary>Returns settings that select the topics and the groups with a prefix.</summary>
    public static BackupSettings Selecting(string prefix) =>
        new()
        {
            Owner = "streaming/orders",
            Topics = new NameSelection { Include = [$"{prefix}*"] },
            Groups = new NameSelection { Include = [$"{prefix}*"] },
        };

    /// <summary>Runs a round as a process does that has just started, so all progress comes from the store.</summary>
    public async Task<Checkpoint> RunRoundAsync(params string[] requests)
    {
        var repository = await OpenAsync(default);
        var writer = await BackupWriter.OpenAsync(repository, default);
        await _monitor.LoadAsync(repository, writer.Last, default);
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(90));
        var pending = Array.ConvertAll(requests, id => new CheckpointRequest(id));
        return (await _rounds.RunAsync(repository, writer, commit: null, pending, timeout.Token)).Checkpoint;
    }

    /// <summary>Returns the loop that a pod would run instead of single rounds.</summary>
    public CaptureLoop CreateLoop() => new(_settings, OpenAsync, _rounds, _monitor, TimeProvider.System);

    public void Dispose()
    {
        _copier.Dispose();
        _services.Dispose();
    }

    private Task<BackupRepository> OpenAsync(CancellationToken cancellationToken) =>
        BackupRepository.OpenOrCreateAsync(_store, _settings.Owner, key: null, TimeProvider.System, cancellationToken);

    private sealed class HookedStore(IObjectStore inner, SteppedBackup backup) : IObjectStore
    {
        public string Location => inner.Location;

        public async Task<bool> CreateAsync(
            string key,
            ReadOnlyMemory<byte> content,
            CancellationToken cancellationToken
        )
        {
            await backup.BeforeCreate(key);
            return await inner.CreateAsync(key, content, cancellationToken);
        }

        public Task PutAsync(string key, ReadOnlyMemory<byte> content, CancellationToken cancellationToken) =>
            inner.PutAsync(key, content, cancellationToken);

        public Task<byte[]?> GetAsync(string key, CancellationToken cancellationToken) =>
            inner.GetAsync(key, cancellationToken);

        public Task<int?> ReadAsync(
            string key,
            long position,
            Memory<byte> buffer,
            CancellationToken cancellationToken
        ) => inner.ReadAsync(key, position, buffer, cancellationToken);

        public IAsyncEnumerable<StoredObject> ListAsync(string folder, CancellationToken cancellationToken) =>
            inner.ListAsync(folder, cancellationToken);

        public Task DeleteAsync(string key, CancellationToken cancellationToken) =>
            inner.DeleteAsync(key, cancellationToken);

        public void Dispose() { }
    }
}
