namespace GitOpsKafka.Clients.Kafka.Records;

/// <summary>Decompresses the records of Kafka's batches. Only backups include the compression libraries.</summary>
internal interface IBatchDecompressor : IDisposable
{
    /// <summary>Returns the uncompressed records. They are valid until the next call.</summary>
    /// <param name="codec">The compression type from the batch's attributes.</param>
    /// <exception cref="InvalidDataException">The data is corrupt, or the codec is unknown.</exception>
    ArraySegment<byte> Decompress(int codec, ArraySegment<byte> body);
}
