namespace GitOpsKafka.Core.Manifests;

/// <summary>
/// The positions of all fields of one document. The reconciler keeps parsed files between commits, and this flat array
/// takes a fraction of the memory of the tree. Immutable.
/// </summary>
internal sealed class FieldPositions
{
    /// <summary>The values in document order; each is followed by its descendants.</summary>
    private readonly Slot[] _slots;

    public FieldPositions(ManifestNode root)
    {
        _slots = new Slot[root.NodeCount];
        Fill(0, null, root.Position, root);
    }

    /// <summary>Returns the position of the field's key, or of its nearest ancestor if it does not exist.</summary>
    public TextPosition Find(FieldPath path)
    {
        var current = 0;
        foreach (var step in path.Steps)
        {
            if (FindChild(current, step) is not { } child)
                break;
            current = child;
        }

        return _slots[current].Position;
    }

    private int? FindChild(int parent, FieldStep step)
    {
        var key = (step as FieldStep.Field)?.Name ?? (step as FieldStep.Key)?.Name;
        var itemsToSkip = (step as FieldStep.Index)?.Position ?? 0;
        for (var child = parent + 1; child < _slots[parent].End; child = _slots[child].End)
        {
            if (_slots[child].Key == key && itemsToSkip-- == 0)
                return child;
        }

        return null;
    }

    /// <returns>The index after the last descendant.</returns>
    private int Fill(int index, string? key, TextPosition position, ManifestNode node)
    {
        var end = index + 1;
        if (node is ManifestNode.Map map)
        {
            foreach (var entry in map.Entries)
                end = Fill(end, SharedText.Of(entry.Key), entry.Position, entry.Value);
        }
        else if (node is ManifestNode.Sequence list)
        {
            foreach (var item in list.Items)
                end = Fill(end, null, item.Position, item);
        }

        _slots[index] = new Slot(key, position, end);
        return end;
    }

    /// <param name="Key">Null for the root and for the items of a list.</param>
    /// <param name="End">The index after the last descendant.</param>
    private readonly record struct Slot(string? Key, TextPosition Position, int End);
}
