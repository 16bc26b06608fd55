namespace GitOpsKafka.Queries.History.Index;

/// <summary>
/// Everything that the index derives from one record. Its binary form lets a restart skip the decoding of the events.
/// Only the build that wrote the binary form reads it. Immutable.
/// </summary>
/// <param name="Producer">Null for a record that is not an event.</param>
internal sealed record IndexEntry(int Partition, long Offset, string? Producer, long Sequence, EventFacts Facts)
{
    public static IndexEntry Of(AuditLogRecord record)
    {
        var decoded = EventCodec.Decode(record.Bytes);
        var link = decoded is DecodedEvent.Known { Envelope: var envelope }
            ? new ChainHead(envelope.Producer, envelope.Sequence, envelope.Chain)
            : EventCodec.LinkOf(record.Bytes);
        return new(
            record.Partition,
            record.Offset,
            link?.Producer,
            link?.Sequence ?? 0,
            EventFacts.Of(record, decoded)
        );
    }

    public static IndexEntry Read(BinaryReader reader)
    {
        return new(reader.ReadInt32(), reader.ReadInt64(), Text(), reader.ReadInt64(), Facts());

        EventFacts Facts() =>
            new(reader.ReadUInt64(), new DateTimeOffset(reader.ReadInt64(), TimeSpan.Zero), Text()!, Key())
            {
                Role = (EventRole)reader.ReadByte(),
                ClientImpact = reader.ReadInt32(),
                ChangeId = Text(),
                Person = Text(),
                Commit = Key() is { } source
                    ? new CommitFacts(source, Text()!, Text()!, Text()!)
                    {
                        Sequence = reader.ReadInt64(),
                        NewerCommits = reader.ReadInt32(),
                    }
                    : null,
                Origin = reader.ReadBoolean() ? Origin() : null,
                Creations = reader.ReadBoolean() ? Texts(reader.ReadInt32()) : null,
            };

        ChangeOrigin Origin() =>
            new((ChangeOperation)reader.ReadByte(), (RiskClass)reader.ReadByte(), Text()!)
            {
                Fields = Text()!,
                Creator = Key(),
            };

        ImmutableArray<string> Texts(int count) => [.. Enumerable.Range(0, count).Select(_ => Text()!)];

        ResourceKey? Key() => Text() is { } kind ? ResourceKey.Of(kind, Text()!, Text()!) : null;

        string? Text() => reader.ReadBoolean() ? reader.ReadString() : null;
    }

    public void Write(BinaryWriter writer)
    {
        writer.Write(Partition);
        writer.Write(Offset);
        Text(Producer);
        writer.Write(Sequence);
        writer.Write(Facts.Id);
        writer.Write(Facts.Time.UtcTicks);
        Text(Facts.Type);
        Key(Facts.Resource);
        writer.Write((byte)Facts.Role);
        writer.Write(Facts.ClientImpact);
        Text(Facts.ChangeId, Facts.Person);
        Key(Facts.Commit?.Source);
        if (Facts.Commit is { } commit)
        {
            Text(commit.Sha, commit.Author, commit.Subject);
            writer.Write(commit.Sequence);
            writer.Write(commit.NewerCommits);
        }

        writer.Write(Facts.Origin is not null);
        if (Facts.Origin is { } origin)
        {
            writer.Write([(byte)origin.Operation, (byte)origin.Risk]);
            Text(origin.Cause, origin.Fields);
            Key(origin.Creator);
        }

        writer.Write(Facts.Creations is not null);
        if (Facts.Creations is { } creations)
        {
            writer.Write(creations.Length);
            Text(creations.AsSpan());
        }

        void Key(ResourceKey? key) => Text(key is null ? [null] : [key.Kind, key.Namespace, key.Name]);

        void Text(params ReadOnlySpan<string?> texts)
        {
            foreach (var text in texts)
            {
                writer.Write(text is not null);
                if (text is not null)
                    writer.Write(text);
            }
        }
    }
}
