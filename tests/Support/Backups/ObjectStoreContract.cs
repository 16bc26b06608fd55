using GitOpsKafka.Backup.Storage;

namespace GitOpsKafka.Tests.Support.Backups;

/// <summary>Asserts what the format requires of every store.</summary>
internal static class ObjectStoreContract
{
    public static async Task AssertAsync(IObjectStore store)
    {
        var none = CancellationToken.None;
        var buffer = new byte[4];
        Assert.Null(await store.GetAsync("packs/a", none));
        Assert.Null(await store.ReadAsync("packs/a", 2, buffer, none));
        Assert.Empty(await store.ListAsync("packs/", none).ToListAsync(none));
        await store.DeleteAsync("packs/a", none);

        Assert.True(await store.CreateAsync("packs/b", "--0123456789"u8.ToArray().AsMemory(2), none));
        Assert.False(await store.CreateAsync("packs/b", "other"u8.ToArray(), none));
        Assert.Equal("0123456789"u8.ToArray(), await store.GetAsync("packs/b", none));
        Assert.Equal(4, await store.ReadAsync("packs/b", 3, buffer, none));
        Assert.Equal("3456"u8.ToArray(), buffer);
        Assert.Equal(2, await store.ReadAsync("packs/b", 8, buffer, none));
        Assert.Equal(0, await store.ReadAsync("packs/b", 20, buffer, none));

        await store.PutAsync("packs/a", new byte[1], none);
        await store.PutAsync("packs/a", new byte[2], none);
        await store.PutAsync("packs-old/c", new byte[1], none);
        List<StoredObject> expected = [new("packs/a", 2), new("packs/b", 10)];
        var listed = await store.ListAsync("packs/", none).ToListAsync(none);
        Assert.Equal(expected, listed.ConvertAll(item => item with { ModifiedAt = null }));
        var now = TimeProvider.System.GetUtcNow();
        Assert.All(listed, item => Assert.InRange(item.ModifiedAt!.Value, now.AddMinutes(-10), now.AddMinutes(1)));
        await store.DeleteAsync("packs/a", none);
        Assert.Null(await store.GetAsync("packs/a", none));

        var writers = Enumerable.Range(0, 8).Select(index => store.CreateAsync("race", new[] { (byte)index }, none));
        var results = await Task.WhenAll(writers);
        Assert.Single(results, isCreated => isCreated);
        Assert.Equal(new[] { (byte)Array.IndexOf(results, true) }, await store.GetAsync("race", none));
        await ObjectStores.ProbeAsync(store, none);
    }
}
