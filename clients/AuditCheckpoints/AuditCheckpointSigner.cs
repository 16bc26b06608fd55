namespace GitOpsKafka.Clients.AuditCheckpoints;

/// <summary>
/// Continues the stored audit checkpoint with the new records of the event topic (decision 0049). Every write is
/// conditional, so several workers can do this concurrently. Not thread-safe.
/// </summary>
internal sealed class AuditCheckpointSigner(
    string installNamespace,
    AuditCheckpointOptions options,
    IKubernetesApi kubernetes,
    IEventTopicTail topic,
    TimeProvider time,
    ILogger<AuditCheckpointSigner> logger
)
{
    private readonly ObjectKey _configMapKey = SignedCheckpoint.KeyIn(installNamespace);
    private readonly ObjectKey _secretKey = AuditSigningKey.KeyIn(installNamespace);

    /// <summary>The end of this process's previous read.</summary>
    private ImmutableDictionary<int, long> _seenOffsets = ImmutableDictionary<int, long>.Empty;

    /// <summary>Whether the last known checkpoint has a head, so that it anchors the log.</summary>
    public bool HasAnchor { get; private set; }

    /// <summary>Signs a checkpoint if the heads or the key have changed, or if the stored one is old.</summary>
    /// <exception cref="AuditCheckpointException">The key or the stored checkpoint is invalid.</exception>
    /// <exception cref="KubernetesApiException">A request failed, or another worker wrote first.</exception>
    /// <exception cref="Confluent.Kafka.KafkaException">The event topic cannot be read.</exception>
    public async Task SignAsync(CancellationToken cancellationToken)
    {
        // The end offsets are read after the checkpoint, so they are lower than its offsets only if records were lost.
        var configMap = await kubernetes.GetAsync(_configMapKey, cancellationToken);
        var endOffsets = await topic.GetEndOffsetsAsync(cancellationToken);
        if (endOffsets.IsEmpty)
            return;

        var secret = await kubernetes.GetAsync(_secretKey, cancellationToken);
        using var key = AuditSigningKey.ReadOrGenerate(secret);
        var (stored, storedKey) = Verify(configMap, key);
        HasAnchor = stored is { Heads.Length: > 0 };
        if (!AuditSigningKey.IsReadOnly(secret))
            await UpdateSecretAsync(secret, key, storedKey, cancellationToken);

        var next = await AdvanceAsync(stored, endOffsets, cancellationToken);
        if (stored is not null && storedKey == key.PublicKey && IsCurrent(stored, next))
            return;
        var signed = key.Sign(next).ToData();
        await ConditionalWrite.WriteAsync(kubernetes, _configMapKey, configMap, signed, cancellationToken);
        HasAnchor = next.Heads.Length > 0;
        if (storedKey != key.PublicKey)
            logger.SigningKeyChanged(key.PublicKey.Fingerprint);
    }

    /// <summary>Stores a new key before it signs, and revokes the previous keys after it has signed.</summary>
    private async Task UpdateSecretAsync(
        KubeObject? secret,
        AuditSigningKey key,
        AuditPublicKey? storedKey,
        CancellationToken cancellationToken
    )
    {
        var isRotationComplete = key.TrustedKeys.Length > 1 && storedKey == key.PublicKey;
        if (key.IsListed && !isRotationComplete)
            return;
        var data = key.ToData(key.IsListed ? [key.PublicKey] : key.TrustedKeys);
        await ConditionalWrite.WriteAsync(kubernetes, _secretKey, secret, data, cancellationToken);
    }

    /// <summary>An invalid checkpoint is never replaced, because a new signature would hide the evidence.</summary>
    private (AuditCheckpoint? Checkpoint, AuditPublicKey? Key) Verify(KubeObject? configMap, AuditSigningKey key)
    {
        if (configMap is null)
            return (null, null);
        try
        {
            var (checkpoint, signedWith) = SignedCheckpoint.Read(configMap).Verify(key.TrustedKeys);
            return (checkpoint, signedWith);
        }
        catch (AuditCheckpointException failure)
        {
            throw new AuditCheckpointException(
                $"cannot continue the audit checkpoint in {_configMapKey}: {failure.Message}. If you replaced "
                    + $"{_secretKey}, add the previous public key to its entry {AuditSigningKey.PublicKeysEntry}. "
                    + "Otherwise, find out who changed the ConfigMap, and then delete it",
                failure
            );
        }
    }

    private async Task<AuditCheckpoint> AdvanceAsync(
        AuditCheckpoint? stored,
        ImmutableDictionary<int, long> endOffsets,
        CancellationToken cancellationToken
    )
    {
        var start = stored?.Offsets.ToImmutableDictionary() ?? ImmutableDictionary<int, long>.Empty;
        if (IsBeyond(start, endOffsets))
        {
            logger.EventTopicShrank();
            start = start.Clear();
        }

        if (IsBeyond(_seenOffsets, endOffsets))
            _seenOffsets = _seenOffsets.Clear();

        var follower = new ChainFollower(stored?.Heads ?? []);
        var readOffsets = await ReadAsync(follower, start, endOffsets, cancellationToken);
        var progress = follower.Complete(_seenOffsets);
        if (progress.OmittedHeads > 0)
            logger.CheckpointFull(progress.OmittedHeads, ChainFollower.MaxHeads);

        // Records that are not linked to a head yet must be read again.
        var resume = readOffsets;
        if (progress.HasOverlap)
            resume = start;
        else if (progress.HasGap)
            resume = Later(start, _seenOffsets);
        _seenOffsets = readOffsets;

        var now = time.GetUtcNow();
        var next = new AuditCheckpoint(
            AuditCheckpoint.CurrentFormat,
            stored?.Since ?? now,
            now,
            options.Retention > TimeSpan.Zero ? (long)Math.Ceiling(options.Retention.TotalSeconds) : null,
            resume.ToImmutableSortedDictionary(),
            progress.Heads
        );
        return next with { Heads = next.HeadsAt(now) };
    }

    /// <returns>The offsets at which the read ended.</returns>
    private async Task<ImmutableDictionary<int, long>> ReadAsync(
        ChainFollower follower,
        ImmutableDictionary<int, long> start,
        ImmutableDictionary<int, long> endOffsets,
        CancellationToken cancellationToken
    )
    {
        var backlog = endOffsets.Sum(end => end.Value - start.GetValueOrDefault(end.Key));
        if (backlog == 0)
            return endOffsets;
        var readOffsets = endOffsets.ToBuilder();
        await foreach (var record in topic.ReadAsync(start, backlog, cancellationToken))
        {
            follower.Add(record);
            if (record.Offset >= readOffsets.GetValueOrDefault(record.Partition))
                readOffsets[record.Partition] = record.Offset + 1;
        }

        return readOffsets.ToImmutable();
    }

    private static bool IsCurrent(AuditCheckpoint stored, AuditCheckpoint next) =>
        next.SignedAt - stored.SignedAt < AuditCheckpoint.RefreshInterval
        && next.RetentionSeconds == stored.RetentionSeconds
        && next.Heads.SequenceEqual(stored.Heads)
        && next.Offsets.SequenceEqual(stored.Offsets);

    private static bool IsBeyond(ImmutableDictionary<int, long> offsets, ImmutableDictionary<int, long> endOffsets) =>
        offsets.Any(offset => offset.Value > endOffsets.GetValueOrDefault(offset.Key));

    private static ImmutableDictionary<int, long> Later(
        ImmutableDictionary<int, long> first,
        ImmutableDictionary<int, long> second
    ) => first.SetItems(second.Where(offset => offset.Value > first.GetValueOrDefault(offset.Key)));
}
