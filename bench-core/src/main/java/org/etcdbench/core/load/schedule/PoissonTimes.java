package org.etcdbench.core.load.schedule;

/** Poisson arrivals: a unit-rate process scaled to the load's rate. */
final class PoissonTimes implements DueTimes {
  private final PoissonProcess process;
  private final Pace pace;
  private final long size;

  PoissonTimes(PoissonProcess process, Pace pace) {
    this.process = process;
    this.pace = pace;
    this.size = process.count(time -> time < pace.total());
  }

  @Override
  public Cursor cursor(long first, long stride) {
    return new BlockCursor(first, stride).start();
  }

  /** Generates arrivals one block at a time. */
  private final class BlockCursor extends IndexCursor {
    private final Variates random = new Variates();
    private final double[] times = new double[PoissonProcess.BLOCK];
    private long block = -1;

    BlockCursor(long first, long stride) {
      super(size, first, stride);
    }

    @Override
    long ns(long index) {
      long wanted = PoissonProcess.block(index);
      if (wanted != block) {
        process.fill(wanted, times, random);
        block = wanted;
      }
      return pace.ns(times[PoissonProcess.inBlock(index)]);
    }
  }
}
